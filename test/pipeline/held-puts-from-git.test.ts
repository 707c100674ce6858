/** Puts that name a commit, while the plan of another commit is held. */
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { rejects } from "../faults/cell.ts";
import { commandLine, linesService } from "../support/cli/lab.ts";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { HOLD, MTU, SATURDAY, heldLab } from "../support/held-lab.ts";
import { LOGIN, type Site, failureOf, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true, skipsPauses: true });
});
afterAll(() => site.stop());

const { approve, expectHeldBy, directory } = heldLab(() => site);

async function shown({ plan }: PlanSummary): Promise<string> {
  return (await new DirectoryLab(site, "shown").tenure(0, "plan", "show", plan)).replace(/\s+/gu, " ");
}

/** A directory in Git with the services NAME1 and NAME2, each on the device of its name. Commit 0 is applied. */
async function repository(name: string) {
  const devices = await site.imported([`${name}1`, `${name}2`]);
  const idOf = (index: number) => Buffer.from(`${name}${index}`).toString("hex").padEnd(40, "0");
  const commit = (index: number) => ({
    id: idOf(index),
    ancestors: Array.from({ length: index }, (_, at) => idOf(at)),
  });
  const file = (service: string, mtu: number, folder = name) => ({
    name: `${folder}/${service}.yaml`,
    directory: folder,
    text: mtuService({ name: service, definition: service, mtu, targets: [service] }),
  });
  const post = (body: object) => site.api.post("/services", { mode: "plan", ...body });
  async function putDirectory(index: number, mtus: number[], prune = true) {
    const files = mtus.map((mtu, at) => file(`${name}${at + 1}`, mtu));
    return site.planOf(await post({ files, directories: [name], repair: false, prune, commit: commit(index) }));
  }
  const putSecond = (index: number, mtu: number, folder = name) =>
    post({ files: [file(`${name}2`, mtu, `/clone/${folder}`)], commit: commit(index) });
  const origin = async () => (await site.status()).origins?.find((each) => each.origin === name);
  await site.apply(await putDirectory(0, [2000, 2000]));
  return { post, file, commit, putDirectory, putSecond, origin, idOf, mtus: () => devices.map((each) => mtuOn(each)) };
}

test("a single file applies only itself of its commit, and a Git revert undoes it", async () => {
  const { putDirectory, putSecond, origin, idOf, mtus } = await repository("single");
  const held = await putDirectory(1, [9000, 2000]);
  await approve(held, HOLD);
  await site.apply(await site.planOf(await putSecond(2, 3000)));
  expect(await origin()).toMatchObject({ state: "behind", applied: { commit: { id: idOf(0) } } });
  expect(failureOf(await site.submitted(await putSecond(1, 2000))).message).toContain("does not descend");
  await new DirectoryLab(site, "single").tenure(0, "plan", "apply", held.plan);
  expect((await putDirectory(1, [9000, 2000])).operations).toBe(0);
  expect(mtus()).toEqual(["9000", "3000"]);

  await site.apply(await putDirectory(3, [2000, 2000]));
  expect(mtus()).toEqual(["2000", "2000"]);
  expect(await origin()).toMatchObject({ state: "up-to-date" });

  await site.apply(await site.planOf(await putSecond(4, 4000, "hotfix")));
  expect(await origin()).toMatchObject({ state: "changed" });
  expect((await putDirectory(5, [2000, 2000])).operations).toBe(0);
});

test.each(["plan", "record"])(
  "a later commit leaves out a held one, which then leaves it as it is: %s",
  async (mode) => {
    const name = `passed-${mode}`;
    const { post, file, commit, putDirectory, origin, idOf } = await repository(name);
    const lab = new DirectoryLab(site, name);
    const held = await putDirectory(1, [9000, 2000]);
    await approve(held, HOLD);
    const files = [file(`${name}1`, 9000), file(`${name}2`, 3000)];
    const later = await post({ mode, files, directories: [name], repair: false, prune: true, commit: commit(2) });
    await (mode === "plan" ? site.apply(await site.planOf(later)) : site.submitted(later));
    const { applied, unapplied, changedServices } = await origin();
    expect([applied.commit.id, changedServices]).toEqual([idOf(2), []]);
    expect(unapplied).toContainEqual(expect.objectContaining({ commit: { id: idOf(1) }, state: "held" }));

    const refreshed = await lab.plan("plan", "refresh", held.plan);
    await approve(refreshed, HOLD);
    await lab.tenure(0, "plan", "apply", refreshed.plan);
    expect(await site.plan(refreshed.plan)).toMatchObject({ state: "applied", operations: 1 });
    expect(await origin()).toMatchObject({ applied: { commit: { id: idOf(2) } }, changedServices: [] });
    expect((await putDirectory(2, [9000, 3000])).operations).toBe(0);
    const old = await post({ files: [file(`${name}1`, 9000)], directories: [name], commit: commit(1) });
    expect(failureOf(await site.submitted(old)).message).toContain("does not descend");
  },
);

/** A repository whose commits give the MTUs of `a` on NAME1 and `b` on NAME2, and of `sub/c` and `d` on other ports. 0 omits the file. */
async function nested(name: string) {
  const [first, second] = await site.imported([`${name}1`, `${name}2`]);
  const services = [
    { name: `${name}-a`, directory: name, targets: [`${name}1`] },
    { name: `${name}-b`, directory: name, targets: [`${name}2`] },
    { name: `${name}-c`, directory: `${name}/sub`, targets: [`${name}2`], port: "eth1" },
    { name: `${name}-d`, directory: name, targets: [`${name}1`], port: "eth1" },
  ];
  const idOf = (index: number) => Buffer.from(`${index}${name}`).toString("hex").padEnd(40, "0");
  async function put(index: number, mtus: number[], root = name) {
    const files = services.flatMap(({ directory, ...service }, at) => {
      if (!mtus[at] || !directory.startsWith(root)) return [];
      const text = mtuService({ ...service, definition: service.name, mtu: mtus[at] });
      return { name: `${directory}/${service.name}.yaml`, directory, text };
    });
    const commit = { id: idOf(index), ancestors: Array.from({ length: index }, (_, at) => idOf(at)) };
    const body = { mode: "plan", files, directories: [root], repair: false, prune: true, commit };
    return site.planOf(await site.api.post("/services", body));
  }
  const refresh = ({ plan }: PlanSummary) => site.api.post(`/plans/${plan}/refresh`, {});
  await site.apply(await put(0, [2000, 2000, 2000]));
  return { first, second, put, refresh, mtus: () => [mtuOn(first), mtuOn(second), mtuOn(second, "eth1")] };
}

test("a commit that passes a held one reverts the services that an ancestor changed meanwhile", async () => {
  const { put, refresh, mtus } = await nested("undo");
  await approve(await put(1, [9000, 2000, 2000]), HOLD);
  const revert = await put(3, [9000, 2000, 2000, 4000]);
  await site.apply(await put(2, [9000, 3000, 0]));
  expect(await site.apply(await site.planOf(await refresh(revert)))).toMatchObject({ state: "applied", operations: 3 });
  expect(mtus()).toEqual(["2000", "2000", "2000"]);
});

test("a commit that passed a held one does not undo a later put of a subdirectory", async () => {
  const { put, refresh, mtus } = await nested("inner");
  await approve(await put(1, [9000, 2000, 2000]), HOLD);
  const elsewhere = await put(2, [9000, 3000, 2000]);
  await site.apply(await put(3, [9000, 3000, 3000], "inner/sub"));
  await site.apply(await site.planOf(await refresh(elsewhere)));
  expect(mtus()).toEqual(["2000", "3000", "3000"]);

  const inside = await put(4, [9000, 3000, 4000]);
  await site.apply(await put(5, [9000, 3000, 5000], "inner/sub"));
  expect(failureOf(await site.submitted(await refresh(inside))).message).toContain("does not descend");

  const reverted = await put(6, [9000, 3000, 6000]);
  await put(7, [9000, 3000, 5000], "inner/sub");
  expect((await site.apply(reverted)).state).toBe("stale");
  expect(mtus()).toEqual(["2000", "3000", "5000"]);
});

test("a passed commit stays unapplied when a put of a subdirectory takes only some of its documents", async () => {
  const { put, refresh, mtus } = await nested("part");
  const held = await put(1, [9000, 2000, 9000]);
  await approve(held, HOLD);
  await site.apply(await put(2, [9000, 3000, 9000]));
  const part = await put(3, [9000, 3000, 4000], "part/sub");
  await approve(part, HOLD);
  await new DirectoryLab(site, "part").tenure(0, "plan", "apply", part.plan);
  const origin = async () => (await site.status()).origins.find((each) => each.origin === "part");
  expect(await origin()).toMatchObject({ state: "behind", unapplied: [{ plan: held.plan }] });
  expect(await site.refusal(refresh(held))).toMatchObject({ message: expect.stringContaining("is superseded") });

  const whole = await put(3, [9000, 3000, 4000]);
  await expectHeldBy(held, whole);
  await new DirectoryLab(site, "part").tenure(0, "plan", "lift", held.plan);
  await site.apply(whole);
  expect(mtus()).toEqual(["9000", "3000", "4000"]);
  expect(await origin()).toMatchObject({ state: "up-to-date" });
});

test("a later commit leaves out one that missed its window, which then needs only a new window", async () => {
  const { put, refresh, mtus } = await nested("missed");
  const missed = await put(1, [0, 2000, 2000]);
  vi.setSystemTime(Date.now());
  await approve(missed, { ...HOLD, until: "+1s" }).finally(() => vi.useRealTimers());
  expect((await site.waitForPlan(missed.plan)).state).toBe("expired");
  const later = await put(2, [0, 3000, 2000]);
  expect(await shown(later)).toMatch(new RegExp(`not in this plan: .*tenure plan refresh ${missed.plan}`, "u"));
  expect(await site.apply(later)).toMatchObject({ state: "applied", operations: 1 });

  const again = await site.planOf(await refresh(missed));
  await expectHeldBy(missed, again);
  expect(await site.apply(await put(3, [0, 3000, 4000]))).toMatchObject({ state: "applied", operations: 1 });
  expect(mtus()).toEqual(["2000", "3000", "4000"]);
  await approve(again, HOLD);
  await new DirectoryLab(site, "missed").tenure(0, "plan", "apply", again.plan);
  expect(mtus()).toEqual([undefined, "3000", "4000"]);
});

test("a later commit leaves out one that failed, unless it corrects it", async () => {
  const { first, second, put, mtus } = await nested("failed");
  const missed = await put(1, [9000, 2000, 2000]);
  await first.setNetwork("unreachable");
  expect((await site.apply(missed)).state).toBe("aborted");
  const rejected = await put(2, [9000, 3000, 2000]);
  second.setFaults([rejects("edit-config")]);
  expect((await site.apply(rejected)).state).toBe("aborted");
  second.setFaults([]);
  await first.setNetwork("reachable");
  const unrelated = await put(3, [9000, 3000, 4000]);
  expect(await shown(unrelated)).toContain(`whose plan ${rejected.plan} is aborted`);
  await site.apply(unrelated);
  expect(mtus()).toEqual(["2000", "2000", "4000"]);
  await site.apply(await put(4, [9000, 3100, 4000]));
  expect(mtus()).toEqual(["2000", "3100", "4000"]);
});

test("a commit that uses a held VLAN waits for it, although the device would accept it", async () => {
  const config = "hostname access\nvlan 10\ninterface GigabitEthernet1/0/1\n switchport mode access\n";
  const shell = await ShellSimulator.start({ platform: "ios", config, user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await commandLine(site).add("access", shell.port, login, "--provider cli --provider-option writeUntested=true");
  const { post, commit } = await repository("vlans");
  const file = (name: string, lines: string) => ({
    name: `access/${name}.yaml`,
    directory: "access",
    text: linesService(name, ["access"], [{ lines }]),
  });
  const put = async (index: number, ...files: object[]) =>
    site.planOf(await post({ files, directories: ["access"], repair: false, prune: true, commit: commit(index) }));
  const vlan = file("storage-vlan", "vlan 30");
  const port = (id: number) => file("port", `interface GigabitEthernet1/0/1\n switchport access vlan ${id}`);
  const held = await put(1, vlan);
  await approve(held, SATURDAY);
  await expectHeldBy(held, await put(2, vlan, port(30)));
  expect(await site.apply(await put(3, vlan, port(10)))).toMatchObject({ state: "applied", operations: 1 });
});

test("a service that a single file created is pruned once Git has deleted the file", async () => {
  const { post, file, commit, putDirectory, origin, mtus } = await repository("created");
  const files = [{ ...file("created2", 3000), directory: "/clone/created" }];
  await site.apply(await putDirectory(1, [2000]));
  await site.apply(await site.planOf(await post({ files, commit: commit(2) })));
  expect((await putDirectory(1, [2000])).operations).toBe(0);
  await site.apply(await putDirectory(3, [2000]));
  expect(mtus()).toEqual(["2000", undefined]);
  expect(await origin()).toMatchObject({ state: "up-to-date" });

  await site.apply(await site.planOf(await post({ files, allowDiverged: true })));
  const kept = await putDirectory(4, [2000]);
  expect(kept.operations).toBe(0);
  expect(await shown(kept)).toMatch(/--prune keeps.*created2/u);
  expect(await origin()).toMatchObject({
    state: "changed",
    changedServices: [{ name: "created2", difference: "no-file" }],
  });
});

test("of two repositories with one path, only that of a single file reports its service", async () => {
  const east = await repository("east");
  const west = await repository("west");
  async function putNet(git: typeof east, name: string) {
    const files = [{ ...git.file(`${name}1`, 2000, "net"), directory: name }];
    return site.planOf(await git.post({ files, directories: [name], prune: true, commit: git.commit(1) }));
  }
  const fileWith = (mtu: number) => ({ ...east.file("east2", mtu, "net"), directory: "/clone/net" });
  await site.apply(await putNet(east, "east"));
  await site.submitted(await east.post({ files: [fileWith(3000)], commit: east.commit(2), mode: "record" }));
  const other = await putNet(west, "west");
  expect(await shown(other)).not.toContain("east2");
  await site.apply(other);
  expect(await shown(await putNet(east, "east"))).toMatch(/--prune keeps.*east2/u);
  expect(await east.origin()).toMatchObject({ state: "changed" });
  expect(await west.origin()).toMatchObject({ state: "up-to-date" });

  await site.submitted(await east.post({ files: [fileWith(4000)], mode: "record" }));
  expect(await east.origin()).toMatchObject({ state: "unknown", unknown: [expect.stringContaining("east2")] });
});

test("a Git revert supersedes the held plan of a new file, and ends its hold", async () => {
  const { post, file, commit, putDirectory } = await repository("unsent");
  const files = [{ ...file("unsent2", 3000), directory: "/clone/unsent" }];
  await site.apply(await putDirectory(1, [2000]));
  const held = await site.planOf(await post({ files, commit: commit(2) }));
  await approve(held, SATURDAY);
  const detail = async () => JSON.stringify(await site.api.get(`/plans/${held.plan}`));
  await site.planOf(await post({ files: [file("unsent1", 2000)], commit: commit(3) }));
  await expectHeldBy(held, await putDirectory(3, [2000, 3000]));
  expect(await detail()).not.toContain("is superseded");
  await putDirectory(4, [2000]);
  expect(await detail()).toContain("is superseded");
  const listed = await commandLine(site).ok("status");
  expect(listed).toMatch(new RegExp(`${held.plan} +superseded .* tenure plan cancel ${held.plan}`, "u"));
  expect((await site.apply(await putDirectory(5, [2000, 3000]))).state).toBe("applied");
});

test("a reverted file that cannot stop its held plan is refused", async () => {
  const { lab, put } = await directory("differs");
  await site.apply(await put());
  const write = (value: number) => lab.write("one.yaml", ...ruled("differs", ["differs"], [{ path: MTU, value }]));
  const putFile = async (code = 0) =>
    (await lab.tenure(code, "service", "put", `${lab.path}/one.yaml`)).replace(/\s+/gu, " ");
  await write(1400);
  const held = await put();
  await approve(held, SATURDAY);
  expect(await putFile()).not.toContain("differs from these files");
  await write(9000);
  expect(await putFile(1)).toMatch(new RegExp(`maintenance window from.*plan cancel ${held.plan}`, "u"));
  await lab.tenure(0, "plan", "cancel", held.plan);
  expect(await putFile()).toContain("No changes");
});

test.each(["whole", "alone"])("a Git revert in a single file stops the held plan of a put: %s", async (name) => {
  const { putDirectory, putSecond, mtus } = await repository(name);
  const held = name === "whole" ? await putDirectory(1, [2000, 9000]) : await site.planOf(await putSecond(1, 9000));
  await approve(held, HOLD);
  expect(failureOf(await site.submitted(await putSecond(0, 2000))).message).toContain("cannot stop it");
  expect(await shown(await site.planOf(await putSecond(2, 2000)))).toContain("supersedes it");
  await site.api.post(`/plans/${held.plan}/apply`, {});
  expect((await site.waitForPlan(held.plan)).state).toBe("stale");
  expect(mtus()).toEqual(["2000", "2000"]);
  expect(await shown(await putDirectory(3, [2000, 9000]))).not.toContain("plan lift");
});

test("a later commit names the rejection or the cancelled hold of a change that it repeats", async () => {
  const { putDirectory, idOf } = await repository("declined");
  const lab = new DirectoryLab(site, "declined");
  const rejected = await putDirectory(1, [2000]);
  await lab.tenure(0, "plan", "reject", rejected.plan, "--comment", "still used");
  await site.waitForPlan(rejected.plan);
  expect(await shown(await putDirectory(2, [3000]))).toMatch(/repeats a change.*rejected: "still used"/u);
  const held = await putDirectory(3, [2000, 9000]);
  expect(await shown(held)).not.toContain("rejected");
  await approve(held, HOLD);
  await lab.tenure(0, "plan", "cancel", held.plan);
  await site.waitForPlan(held.plan);
  const { message } = await site.refusal(approve(await putDirectory(4, [3000, 9000])));
  expect(message).toContain(`revert it in Git (commit ${idOf(3).slice(0, 12)})`);
  expect(message).toContain("tenure service put FILE --commit HEAD");
});

test("a plan whose commit has diverged advises a merge, not a refresh", async () => {
  const { post, file, commit, putDirectory, idOf } = await repository("fork");
  const branch = { ...commit(1), id: idOf(9) };
  const other = await site.planOf(await post({ files: [file("fork1", 3000)], directories: ["fork"], commit: branch }));
  await putDirectory(1, [2000, 2000]);
  const merge = `git merge ${idOf(1).slice(0, 12)}`;
  expect(await shown(other)).not.toContain("plan refresh");
  expect((await site.apply(other)).state).toBe("stale");
  expect(await site.plan(other.plan)).toMatchObject({ next: [{ command: merge }] });
  expect(await new DirectoryLab(site, "fork").tenure(4, "plan", "apply", other.plan)).toContain(merge);
});

test("a correcting file or commit names the scheduled plan", async () => {
  const { putDirectory, putSecond } = await repository("corrected");
  const held = await putDirectory(1, [2000, 9000]);
  await approve(held, SATURDAY);
  expect(await shown(await site.planOf(await putSecond(2, 7000)))).toContain(`tenure plan cancel ${held.plan}`);
  const correction = await shown(await putDirectory(3, [2000, 8000]));
  expect(correction).toContain(`supersedes plan ${held.plan}, which was approved for the maintenance window from`);
});

test("a correction of a scheduled commit needs a window or a lift, also within a later commit", async () => {
  const { putDirectory, mtus } = await repository("altered");
  const held = await putDirectory(1, [2000, 9000]);
  await approve(held, SATURDAY);
  await expectHeldBy(held, await putDirectory(2, [2000, 9100]));
  const later = await putDirectory(3, [3000, 9100]);
  await expectHeldBy(held, later);
  expect(await approve(later, SATURDAY)).toMatchObject({ state: "held" });

  const urgent = await putDirectory(4, [2000, 9200]);
  await expectHeldBy(later, urgent);
  await site.api.post(`/plans/${later.plan}/lift`, {});
  await site.apply(urgent);
  expect(mtus()).toEqual(["2000", "9200"]);
});

test("a hotfix advises scheduling the held commit again from HEAD", async () => {
  const { putDirectory } = await repository("hotfixed");
  const lab = new DirectoryLab(site, "hotfixed");
  const held = await putDirectory(1, [2000, 9000]);
  await approve(held, SATURDAY);
  const hotfix = await lab.apply("set", "hotfixed2", "/system/contact", "x");
  expect(hotfix.text).toContain(`tenure plan lift ${held.plan}, put the directory with --commit HEAD`);
  await lab.tenure(0, "plan", "lift", held.plan);
  const again = await putDirectory(2, [2000, 9000]);
  await approve(again, SATURDAY);
  expect(await lab.tenure(0, "plan", "show", again.plan)).toContain("maintenance window");
});

test("a file from an older checkout does not replace a newer definition", async () => {
  const { post, commit } = await repository("older");
  const put = (index: number, allowDiverged = false) => {
    const rules = [{ path: MTU, value: 3000 + index }];
    const text = JSON.stringify({ kind: "definition", name: "older1", version: `1.${index}`, rules });
    return post({ files: [{ name: "older/older1.yaml", text }], commit: commit(index), mode: "record", allowDiverged });
  };
  await site.submitted(await put(2));
  expect(failureOf(await site.submitted(await put(1))).message).toContain("last applied commit of definition older1");
  expect((await site.submitted(await put(1, true))).kind).not.toBe("failed");
});

test("files without a commit do not undo what a commit has put", async () => {
  const { post, file, putDirectory, idOf, mtus } = await repository("stale");
  const whole = (...files: object[]) => ({ files, directories: ["stale"], prune: true });
  const refusal = async (body: object) => JSON.stringify(failureOf(await site.submitted(await post(body))));
  const first = file("stale1", 2000);
  expect(await refusal(whole(first))).toMatch(/remove service stale2.*--commit HEAD/u);
  await site.apply(await putDirectory(1, [3000]));
  expect(await refusal({ files: [first] })).toContain(`undo commit ${idOf(1).slice(0, 12)}: it would change service`);
  const exported = { ...first, directory: undefined, isExported: true };
  expect(await refusal({ files: [exported] })).toContain("it would change service stale1");
  const old = whole(first, file("stale2", 2000));
  expect(await refusal({ ...old, mode: "record" })).toContain("change service stale1, restore service stale2");
  const template = { ...first, text: file("stale1", 3000).text.replace("params.mtu", "params.mtu + 1") };
  expect(await refusal(whole(template))).toContain("it would change definition stale1");

  expect(await site.planOf(await post(whole(file("stale1", 3000))))).toMatchObject({ operations: 0 });
  expect((await site.submitted(await post({ ...old, mode: "preview" }))).kind).toBe("compiled");
  await site.apply(await site.planOf(await post({ ...old, allowDiverged: true })));
  expect(mtus()).toEqual(["2000", "2000"]);
});

test("a service that no commit has changed can be edited without one", async () => {
  const { post, file, commit } = await repository("early");
  await site.imported(["adopted"]);
  const put = async (mtu: number, more = {}) =>
    site.planOf(await post({ files: [file("adopted", mtu, "net")], directories: ["net"], ...more }));
  await site.apply(await put(2000));
  await put(2000, { commit: commit(1) });
  expect(await put(3000)).toMatchObject({ operations: 1 });
});

test("a single file that has the held change is advised to leave it out", async () => {
  const { putDirectory, putSecond } = await repository("copy");
  await approve(await putDirectory(1, [2000, 9000]), HOLD);
  const { message } = await site.refusal(approve(await site.planOf(await putSecond(2, 9000))));
  expect(message).toMatch(/undo the scheduled change in the copy, and run: tenure service put COPY --allow-diverged/u);
});

test("a Git revert ends the hold, but a commit that only omits the operations does not", async () => {
  const { putDirectory, mtus } = await repository("revert");
  await approve(await putDirectory(1, [9000, 2000]), SATURDAY);
  await putDirectory(2, [2000, 2000]);
  await site.apply(await putDirectory(3, [9000, 2000]));
  expect(mtus()).toEqual(["9000", "2000"]);

  const removal = await putDirectory(4, [9000]);
  await approve(removal, SATURDAY);
  expect((await putDirectory(5, [9000], false)).state).toBe("applied");
  await site.api.post(`/plans/${removal.plan}/cancel`, {});
  await site.waitForPlan(removal.plan);
  await expectHeldBy(removal, await putDirectory(6, [9000]));
});
