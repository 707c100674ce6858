/** `tenure approve` and requested windows, as a team uses them: each step is the command that Tenure printed. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { startCalendarSite, weekly } from "../support/calendar-site.ts";
import { mtuOn, startSite, writesTo } from "../support/pipeline-site.ts";
import { ETH0, UNDRAIN, drain, mtu, procedureLab } from "../support/procedure-lab.ts";
import { runInProcess } from "../support/run-cli.ts";
import { underExactPolicy } from "../support/exact-approvals.ts";

const DAY_MS = 86_400_000;
const idIn = (text) => /p-[a-z0-9]{8}/u.exec(text)[0];
const approvalIn = (text) => /tenure (approve .*)$/mu.exec(text)[1];

describe("a team with users", () => {
  let site, folder, address, devices;
  const tokens = {};
  const ROLES = { author1: ["operator", "approver"], reviewer1: ["approver"], reviewer2: ["approver"] };
  const POLICY = { kind: "approval-policy", name: "team", rules: [{ devices: ["core"], approvals: 2 }] };

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "tenure-approvals-"));
    const policy = join(folder, "policy.yaml");
    writeFileSync(policy, JSON.stringify(POLICY));
    site = await startSite({ config: { approval: { policy }, auth: { publicUrl: "https://tenure.example.net" } } });
    const names = ["a", "b", "c", "core", "d1", "d2", "d3", "e"];
    devices = Object.fromEntries((await site.imported(names)).map((device, index) => [names[index], device]));
    address = (await readApiAccess(site.folder)).address;
    for (const [name, roles] of Object.entries({ admin1: ["admin"], ...ROLES })) {
      await site.api.post("/users", { name, roles });
      tokens[name] = (await site.api.post("/tokens", { user: name })).token;
    }
  });
  afterAll(async () => {
    await site.stop();
    rmSync(folder, { recursive: true });
  });

  async function as(user, line, terminal = {}) {
    const env = { TENURE_URL: address, TENURE_TOKEN: tokens[user], TENURE_HOME: join(folder, "absent") };
    const { code, out, err } = await runInProcess(line.split(" "), env, terminal);
    return { code, out, text: out + err };
  }
  const request = async (line) => (await as("author1", line)).out;

  test("the author gets the link and the approvers, and two changes of a device need one approval each", async () => {
    const device = devices.a;
    const first = await request(`set a ${ETH0}/mtu 9000`);
    const second = await request("set a /system/contact noc");
    expect(first).toContain(`Review: https://tenure.example.net/console/plans/${idIn(first)}\n`);
    expect(first).toMatch(/ask one of admin1, reviewer1, reviewer2 to run: tenure approve \S+ --digest \w{64}\n$/u);

    expect(await as("reviewer1", approvalIn(second))).toMatchObject({ code: 0 });
    const { code, out } = await as("reviewer2", approvalIn(first));
    expect([code, out.split("\n")[0]]).toEqual([0, `Change ${idIn(first)} is applied.`]);
    expect([mtuOn(device), device.configXml("running").includes("<contact>noc<")]).toEqual(["9000", true]);
    expect((await as("author1", `plan revert ${idIn(first)}`)).out).toContain("9000");
  });

  test("a change whose old value has changed needs another approval, and its first digest is refused", async () => {
    const device = devices.b;
    const first = await request(`set b ${ETH0}/mtu 9000`);
    await as("reviewer1", approvalIn(await request(`set b ${ETH0}/mtu 1400`)));
    const again = await as("reviewer1", approvalIn(first));
    expect(again).toMatchObject({ code: 4, out: expect.stringContaining("needs approval again") });
    expect(again.out).toContain("eth0 mtu: approved nothing -> 9000, now 1400 -> 9000");
    expect(await as("reviewer2", approvalIn(first))).toMatchObject({
      code: 1,
      text: expect.stringMatching(/no longer the one.*now 1400 -> 9000/u),
    });
    expect(mtuOn(device)).toBe("1400");
    expect((await as("reviewer1", approvalIn(again.out))).code).toBe(0);
    expect(mtuOn(device)).toBe("9000");
  });

  test("the second approver can use the first command after Tenure has replaced the plan", async () => {
    const device = devices.core;
    const first = await request(`set core ${ETH0}/mtu 9000`);
    expect((await as("reviewer1", approvalIn(first))).out).toContain("ask one of admin1, reviewer2");
    const other = approvalIn(await request("set core /system/contact noc"));
    await as("reviewer1", other);
    await as("reviewer2", other);
    await site.planWhen(idIn(first), ({ change }) => change.plans.length === 2 && change.status === "needs-approval");
    expect((await as("reviewer2", approvalIn(first))).code).toBe(0);
    expect(mtuOn(device)).toBe("9000");
  });

  test("after an exact approval, a stale plan promises no successor", async () => {
    const first = await request(`set core ${ETH0}/mtu 1400`);
    await underExactPolicy(site, () => as("reviewer1", approvalIn(first)));
    const other = approvalIn(await request("set core /system/contact ops"));
    await as("reviewer1", other);
    await as("reviewer2", other);
    expect((await as("reviewer2", `plan show ${idIn(first)}`)).out).toMatch(/To plan again.*tenure plan refresh/u);
  });

  test("a terminal shows the change and asks, and a pipe needs the digest", async () => {
    const device = devices.c;
    const typing = (answer) => ({ ask: () => Promise.resolve(answer) });
    const command = approvalIn((await as("author1", `set c ${ETH0}/mtu 9000`, typing(""))).out);
    expect(command).toMatch(/^approve \S+$/u);
    expect(await as("reviewer1", command)).toMatchObject({ code: 2, text: expect.stringContaining("--digest") });
    expect((await as("author1", command, typing("y"))).text).toContain("another person must approve");
    expect(await as("reviewer1", command, typing("n"))).toMatchObject({ code: 1, out: expect.stringMatching(/9000/u) });
    expect(writesTo(device)).toHaveLength(0);
    expect((await as("reviewer1", command, typing("y"))).code).toBe(0);
    expect(mtuOn(device)).toBe("9000");
  });

  test("devices that are down are all named, and get the change on a retry without another approval", async () => {
    const group = [devices.d1, devices.d2, devices.d3];
    for (const device of group.slice(1)) await device.setNetwork("unreachable");
    const line = `set d* ${ETH0}/mtu 9000`;
    expect((await as("author1", line)).text).toMatch(/2 devices are unreachable: d2, d3\..*--policy per-device/u);
    const { code, out } = await as("reviewer1", approvalIn(await request(`${line} --policy per-device`)));
    expect([code, out]).toEqual([5, expect.stringMatching(/is pending on d2, d3, until /u)]);
    expect(out).toContain("To undo it, ask an operator to run: ");

    for (const device of group.slice(1)) await device.setNetwork("reachable");
    const retried = await as("reviewer1", /tenure (plan retry .*)$/mu.exec(out)[1]);
    expect([retried.code, ...group.map((device) => mtuOn(device))]).toEqual([0, "9000", "9000", "9000"]);
  });

  test("a device that an approved plan could not reach is no longer listed as in sync", async () => {
    const device = devices.e;
    const plan = await request(`set e ${ETH0}/mtu 9000`);
    await device.setNetwork("unreachable");
    expect(await as("reviewer1", approvalIn(plan))).toMatchObject({
      code: 1,
      out: expect.stringMatching(/needs attention/u),
    });
    expect((await as("author1", "device list e")).out).toMatch(/managed +unreachable +\d{4}-/u);
  });
});

describe("in Berlin, from Tuesday 1 January 2030", () => {
  let site, lab;
  beforeAll(async () => {
    site = await startCalendarSite({ timeZone: "Europe/Berlin" });
    lab = procedureLab(site);
  });
  afterAll(() => site.stop());

  const planAt = (name, ...flags) => lab.ok(["set", name, `${ETH0}/mtu`, "9000", ...flags]);
  const approved = async (text, ...flags) => {
    await lab.ok([...approvalIn(text).split(" "), ...flags]);
    return site.plan(idIn(text));
  };
  const SATURDAY = { at: "2030-01-05T21:00:00.000Z", until: "2030-01-06T01:00:00.000Z" };

  test("an approval expires with the next window of a calendar, or after seven days", async () => {
    await site.imported(["f", "g"]);
    await site.putCalendar("f", weekly("thu"));
    expect((await approved(await planAt("f"))).window).toEqual({ until: "2030-01-04T02:00:00.000Z" });
    const { window } = await approved(await planAt("g"), "--hold");
    expect(Math.round((Date.parse(window.until) - Date.now()) / DAY_MS)).toBe(7);
  });

  test("a requested window binds an approval, and no approver can leave it", async () => {
    const [device] = await site.imported(["h"]);
    const { plan, digest, requestedWindow } = JSON.parse(await planAt("h", "--at", "sat 22:00", "--json"));
    expect(requestedWindow).toEqual(SATURDAY);
    const approve = (...flags) => lab.tenure(["plan", "approve", plan, "--digest", digest, ...flags]);
    expect((await approve("--at", "now", "--until", "+1h")).text).toContain("this approval is for another time");
    expect((await approve("--hold")).text).toContain("cannot be held");
    await approve();
    expect(await site.plan(plan)).toMatchObject({ state: "held", window: SATURDAY });
    expect((await lab.tenure(`plan apply ${plan}`)).text).toContain("from Sat 5 Jan 2030 22:00 CET");
    expect(writesTo(device)).toHaveLength(0);
  });

  test.each([
    [["--at", "2029-12-31 22:00"], "is in the past"],
    [["--at", "saturday night"], "is not a time"],
    [["--at", "+2h", "--until", "+1h"], "must be later"],
    [["--at", "+2h", "--record"], "has no window"],
  ])("a request with %j is refused", async (flags, message) => {
    const refused = await lab.tenure(["set", "h", "/system/contact", "noc", ...flags]);
    expect(refused).toMatchObject({ code: 2, text: expect.stringContaining(message) });
  });

  test("an approver's start counts from the requested one, and ends after four hours even in a closed calendar", async () => {
    await site.imported(["l", "m"]);
    const requested = await planAt("l", "--at", "sat 22:00");
    const early = await lab.tenure([...approvalIn(requested).split(" "), "--at", "2030-01-05 21:00"]);
    expect(early).toMatchObject({ code: 1, text: expect.stringContaining("this approval is for another time") });
    expect((await approved(requested, "--at", "23:00")).window).toEqual({
      ...SATURDAY,
      at: "2030-01-05T22:00:00.000Z",
    });

    await site.putCalendar("m", weekly("thu"));
    const closed = await lab.tenure([...approvalIn(await planAt("m")).split(" "), "--at", "sat 22:00"]);
    expect(closed).toMatchObject({ code: 1, text: expect.stringContaining("has no window") });
    const outside = await planAt("m", "--at", "sat 22:00");
    expect(outside).toContain("m: no window");
    expect(outside).toContain(`tenure plan refresh ${idIn(outside)} --at TIME`);
  });

  test("a refreshed change keeps its approver's window, and only a cancel by its first id reaches the new plan", async () => {
    await site.imported(["n"]);
    const { plan } = await approved(await planAt("n"), "--at", "sat 22:00");
    const refreshed = await lab.ok(`plan refresh ${plan}`);
    expect(refreshed).toContain("to be applied from Sat 5 Jan 2030 22:00 CET");
    const successor = approvalIn(refreshed).split(" ")[1];
    await lab.ok(approvalIn(refreshed));
    expect(await site.plan(successor)).toMatchObject({ state: "held", window: SATURDAY });
    expect((await lab.tenure(`plan reject ${plan} --comment old`)).text).toContain(`planned again as ${successor}`);
    expect((await site.plan(successor)).state).toBe("held");
    await lab.ok(`plan cancel ${plan}`);
    await site.planWhen(plan, ({ change }) => change.status === "cancelled");
  });

  test("an approval lasts until the window of a device that is down", async () => {
    const [, down] = await site.imported(["o1", "o2"]);
    await site.putCalendar("o1", weekly("wed"));
    await site.putCalendar("o2", weekly("thu"));
    await down.setNetwork("unreachable");
    const { window, plan } = await approved(await planAt("o*", "--policy", "per-device"));
    expect(window).toEqual({ until: "2030-01-04T02:00:00.000Z" });
    await lab.ok(`plan cancel ${plan}`);
  });

  test("a comment cannot close the parentheses of the heading", async () => {
    const shown = await lab.ok(["set", "h", "/system/hostname", "lab", "--comment", "T-1). Approved (ok"]);
    expect(shown.split("\n")[0]).not.toContain("Approved");
    expect(shown).toContain('Comment: "T-1). Approved (ok"');
  });

  test("a read at a time that is none is a usage error", async () => {
    expect(await lab.tenure("show h --at lately")).toMatchObject({
      code: 2,
      text: expect.stringContaining("not a time"),
    });
  });

  test("Saturday's changes survive other work, and a window that has ended moves on by a week", async () => {
    const [device, , drained] = await site.imported(["i", "j", "k"]);
    const shown = await planAt("i", "--at", "sat 22:00", "--until", "02:00");
    expect(shown).toContain("from Sat 5 Jan 2030 22:00 CET until Sun 6 Jan 2030 02:00 CET");
    const { plan } = await approved(shown);
    const work = await lab.create({ steps: [drain("k"), mtu("k"), UNDRAIN] }, {}, "--at 2030-01-05T22:00");
    await site.approve(work);
    const forgotten = await planAt("j", "--at", "sat 22:00");
    await approved(await lab.ok("set i /system/contact noc"));
    await site.planWhen(plan, ({ change }) => change.plans.at(-1).state === "held" && change.plan !== plan);
    expect([mtuOn(device), mtuOn(drained)]).not.toContain("9000");

    await site.moveTo(SATURDAY.at);
    for (const each of [plan, work.plan]) await site.planWhen(each, ({ change }) => change.status === "applied");
    expect([mtuOn(device), mtuOn(drained)]).toEqual(["9000", "9000"]);

    await site.moveTo("2030-01-07T09:00Z");
    const late = await lab.tenure(approvalIn(forgotten));
    expect(late).toMatchObject({ code: 1, text: expect.stringContaining("its window ended") });
    const refreshed = await lab.plan(/tenure (plan refresh \S+)/u.exec(late.text)[1]);
    expect(refreshed.requestedWindow.at).toBe("2030-01-12T21:00:00.000Z");
  });
});

test("under a policy for exact plans, a stale plan gets no successor", async () => {
  const folder = mkdtempSync(join(tmpdir(), "tenure-approvals-"));
  const policy = join(folder, "policy.yaml");
  writeFileSync(policy, "kind: approval-policy\nname: exact\nauthor: may-approve\nlastingApprovals: false\n");
  const site = await startSite({ config: { approval: { policy } } });
  try {
    const lab = procedureLab(site);
    await site.imported(["a"]);
    const first = await lab.ok(`set a ${ETH0}/mtu 9000`);
    await lab.ok(approvalIn(await lab.ok("set a /system/contact noc")));
    expect(await lab.tenure(approvalIn(first))).toMatchObject({
      code: 4,
      out: expect.stringMatching(/tenure plan refresh/u),
    });
    expect((await site.plan(idIn(first))).change.plans).toHaveLength(1);
  } finally {
    await site.stop();
    rmSync(folder, { recursive: true });
  }
});
