/** The fence, quarantine, recovery and saving, as an operator meets them. */
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Fault } from "../../simulator/faults/faults.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, interfaceXml, mtuOn, mtuPath, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true, transaction: { confirmWindow: 120, reserve: 2 } });
});
afterAll(() => site.stop());

const DIRECT = { offer: { candidate: "none", confirmedCommit: "none", writableRunning: "offered" } } as const;
const FAIL = { kind: "fail", tag: "operation-failed", message: "injected" } as const;
const HOLD = { kind: "hold", when: "before" } as const;
const CHANGED = { while: { path: mtuPath(), value: "9000" } };

const fault = (operation: string, action: Fault["action"], more: Partial<Fault> = {}): Fault => ({
  id: action.kind,
  operation,
  occurrence: "every",
  action,
  ...more,
});
const held = (device: Simulator) => eventually("a held request", () => device.heldBy("hold") || undefined);
const tenure = (...argv: string[]) => runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: "anna" });
const condition = async (device: string, type: string) =>
  (await site.show(device)).conditions.find((each) => each.type === type);
const put = (targets: readonly string[], options = {}, mtu = 9000) =>
  site.put(mtuService({ name: targets[0]!, definition: `mtu-${targets[0]!}`, mtu, targets }), options);

test("a waiting plan does not call a device quarantined while another plan writes to it", async () => {
  const [device] = await site.imported(["busy"]);
  const waiting = JSON.parse((await tenure("set", "busy", mtuPath("eth1"), "1400", "--json")).out) as { plan: string };
  const planned = await put(["busy"]);
  device.setFaults([fault("commit", { kind: "hold", when: "after" }, { occurrence: 1 })]);
  await site.approve(planned);
  await held(device);
  const shown = await tenure("plan", "show", waiting.plan);
  const preview = await tenure("set", "busy", mtuPath("eth1"), "1300", "--preview");
  device.releaseFault("hold");
  expect([shown.code, preview.code]).toEqual([0, 0]);
  expect(JSON.stringify([shown, preview])).not.toMatch(/quarantined|device resolve/u);
  expect(await site.waitForPlan(planned.plan)).toMatchObject({ state: "applied" });
});

describe.concurrent("nothing is committed", () => {
  test("on a device that is paused after the write began", async () => {
    const [device] = await site.imported(["b1"]);
    const planned = await put(["b1"]);
    device.setFaults([fault("validate", HOLD)]);
    await site.approve(planned);
    await held(device);
    await tenure("device", "pause", "b1");
    device.setFaults([]);
    expect((await site.waitForPlan(planned.plan)).reason).toContain("tenure device resume b1");
    expect([device.events(), device.state().candidateModified]).toEqual([[], false]);
  });

  test("by a per-device plan whose change an import has dropped from desired state", async () => {
    const [device] = await site.imported(["c1"]);
    const { id } = await site.show("c1");
    const planned = await put(["c1"], { policy: "per-device" });
    const waiters = (count: number) =>
      eventually(
        "the lock queue",
        async () =>
          (await site.status()).waiters.filter(({ request }) => request.keys.includes(`device/${id}`))[count - 1],
      );
    device.setFaults([fault("read", HOLD)]);
    const drift = site.drift(["c1"]);
    await held(device);
    await site.approve(planned);
    await waiters(1);
    const imported = site.importOf("c1");
    await waiters(2);
    device.setFaults([]);
    await Promise.all([drift, imported]);
    expect((await site.waitForPlan(planned.plan)).reason).toContain(
      `the desired configuration of c1 changed at ${mtuPath()}`,
    );
    expect(device.edits()).toEqual([]);
  });

  test("case 138: when the device refuses a second lock, and the message names the profile field", async () => {
    await site.imported(["d1"], { quirks: ["one-lock-at-a-time"] });
    const ended = await site.apply(await put(["d1"]));
    expect(ended.outcomes).toMatchObject([
      { kind: "not-applied", message: expect.stringContaining("locks: [candidate]") as string },
    ]);
  });

  test("case 51: by a rejected commit, and the timer that it started is cancelled", async () => {
    const [device] = await site.imported(["e1"], { quirks: ["failed-commit-arms-rollback"] });
    device.setFaults([fault("write", FAIL)]);
    expect((await site.apply(await put(["e1"]))).outcomes).toMatchObject([{ kind: "not-applied" }]);
    expect(device.rpcs().find(({ role }) => role === "cancel")).toBeDefined();
    expect(device.state()).toMatchObject({ pending: undefined, candidateModified: false });
  });

  test("case 45: more than twice, when every commit loses its session", async () => {
    const [device] = await site.imported(["k1"]);
    device.setFaults([fault("write", { kind: "drop-session", when: "before" })]);
    const ended = await site.apply(await put(["k1"]));
    expect(ended.outcomes).toMatchObject([
      { kind: "rolled-back", message: expect.stringContaining("sent 2 times") as string },
    ]);
    expect(device.rpcs().filter(({ role }) => role === "write")).toHaveLength(2);
  });
});

describe.concurrent("after the decision", () => {
  test("a direct device that was cut off is compensated when it returns, and its plan becomes aborted", async () => {
    const [device] = await site.imported(["g1"], DIRECT);
    device.setFaults([fault("*", { kind: "drop-session", when: "before" }, CHANGED)]);
    const ended = await site.apply(await put(["g1"]));
    expect(ended).toMatchObject({ state: "partial", outcomes: [{ kind: "unknown" }] });
    device.setFaults([]);
    expect(await site.planWhen(ended.plan, ({ state }) => state === "aborted")).toMatchObject({
      outcomes: [{ kind: "compensated" }],
    });
    expect([mtuOn(device), (await condition("g1", "Quarantined"))?.status]).toEqual([undefined, "false"]);
  });

  test("a refused compensation blocks writes until a person releases the device", async () => {
    const [first, second] = await site.imported(["h1", "h2"], DIRECT);
    second.setFaults([fault("write", HOLD), fault("write", FAIL)]);
    const planned = await put(["h1", "h2"]);
    await site.approve(planned);
    await held(second);
    first.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    second.releaseFault("hold");
    const ended = await site.waitForPlan(planned.plan);
    expect([ended.state, ...ended.outcomes.map(({ kind }) => kind).sort()]).toEqual([
      "partial",
      "compensation-refused",
      "not-applied",
    ]);
    expect((await site.apply(await put(["h1"], {}, 8000))).reason).toContain("tenure device resolve h1");
    expect((await tenure("status")).out).toContain("h1 is quarantined");
    expect(mtuOn(first)).toBe("1400");
    expect(await tenure("device", "resolve", "h1", "--comment", "1400 is right")).toMatchObject({ code: 0 });
    expect(await condition("h1", "Quarantined")).toMatchObject({
      status: "false",
      message: "released by anna: 1400 is right",
    });
    expect(await site.apply(await put(["h1"], {}, 8000))).toMatchObject({ state: "applied" });
  });

  test("a failed credential look-up is retried, and the commit is confirmed", async () => {
    const [command, outage] = [join(site.folder, "login.sh"), join(site.folder, "outage")];
    await writeFile(command, `#!/bin/sh\nrm '${outage}' && exit 1\ncat '${site.credentials.slice("file:".length)}'\n`, {
      mode: 0o700,
    });
    const device = await site.start("j1");
    await site.add({ name: "j1", address: `127.0.0.1:${device.port}`, credentials: `command:${command}` });
    await site.importOf("j1");
    device.setFaults([fault("read", HOLD, CHANGED)]);
    const ended = site.apply(await put(["j1"]));
    await held(device);
    await writeFile(outage, "");
    device.setFaults([]);
    expect([(await ended).state, existsSync(outage), device.state().pending]).toEqual(["applied", false, undefined]);
  });

  test("case 137: a commit that timed out is not repeated, and the message names the setting", async () => {
    const [device] = await site.imported(["l1"], DIRECT);
    expect(await tenure("device", "set", "l1", "--timeout", "commit=1")).toMatchObject({ code: 0 });
    device.setFaults([fault("write", HOLD, { occurrence: 1 })]);
    const ended = await site.apply(await put(["l1"]));
    expect(ended.reason).toContain("timeouts.commit");
    // The second write is the inverse of the unanswered one.
    expect(device.rpcs().filter(({ role }) => role === "write")).toHaveLength(2);
    expect([ended.outcomes[0]?.kind, device.configXml("running").includes("9000")]).toEqual(["compensated", false]);
  });

  test("case 124: a refused save leaves the device applied and NotSaved, and is retried", async () => {
    const [device] = await site.imported(["i1"], { offer: { startup: "offered" } });
    device.setFaults([fault("save", FAIL)]);
    const ended = await site.apply(await put(["i1"]));
    expect(ended.outcomes).toMatchObject([
      { kind: "applied", warnings: [expect.stringMatching(/injected.*tenure device save i1/u)] },
    ]);
    expect(await tenure("device", "save", "i1")).toMatchObject({ code: 1 });
    expect(await condition("i1", "NotSaved")).toMatchObject({ status: "true" });
    device.setFaults([]);
    await eventually("the save", async () => (await condition("i1", "NotSaved"))?.status === "false" || undefined);
    expect(device.configXml("startup")).toContain("9000");
    expect(await tenure("device", "save", "i1")).toMatchObject({ code: 0, out: "i1 is saved.\n" });
  });
});
