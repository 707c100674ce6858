/** A write that is rejected or ends without an answer, and includes a secret which no read can verify. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { fault } from "../../faults/cell.ts";
import { DEVICE_KINDS, WRITABLE_RUNNING } from "../../faults/device-kinds.ts";
import { commandLine } from "../../support/cli/lab.ts";
import { eventually } from "../../support/eventually.ts";
import { startSite } from "../../support/pipeline-site.ts";
import { BOX_MODULE } from "../../unit/plan/device-model.ts";

const profileOf = (provider) => `kind: device-profile
name: box-${provider}
provider: ${provider}
secrets: [{ path: /box:box/user/password, returned: opaque }]
`;
const boxXml = (age) =>
  `<box xmlns="urn:tenure:test:box"><banner>${age}</banner><user><name>ops</name><password>${age}-secret-1</password></user></box>`;

const BANNER_ONLY = '<box xmlns="urn:tenure:test:box"><banner>new</banner></box>';
const PASSWORD = "/box:box/user[name='ops']/password";
const ALL_BUT_PASSWORD = { kind: "store-and-fail", tag: "rollback-failed", message: "weak password", except: PASSWORD };
const AFTER_BANNER = { while: { path: "/box:box/banner", value: "new" } };
const SALTED = fault("read", { kind: "vary", path: PASSWORD }, { occurrence: "every" });

const ROLLBACK_ON_ERROR = {
  ...WRITABLE_RUNNING,
  name: "netconf rollback-on-error",
  simulator: { offer: { ...WRITABLE_RUNNING.simulator.offer, rollbackOnError: "offered" } },
};

let folder, site;
let devices = 0;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "tenure-unanswered-"));
  const profiles = ["netconf", "restconf", "gnmi"].map((provider) => {
    const file = join(folder, `${provider}.yaml`);
    writeFileSync(file, profileOf(provider));
    return file;
  });
  const transaction = { confirmWindow: 180, reserve: 10, heartbeatTimeout: 10 };
  site = await startSite({ exactApprovals: true, engine: "temporal", transaction, config: { profiles } });
});
afterAll(async () => {
  await site.stop();
  rmSync(folder, { recursive: true });
});

/** Changes the banner and the password. */
async function changedWith(kindName, faults, meanwhile) {
  const kind = [...DEVICE_KINDS, ROLLBACK_ON_ERROR].find((each) => each.name === kindName);
  devices += 1;
  const name = `box-${devices}`;
  const modules = [{ name: "box.yang", text: BOX_MODULE }];
  const device = await site.start(name, { ...kind.simulator, modules, initialConfigXml: boxXml("old") });
  // Without a lock, Tenure waits twice the timeout for an unanswered write to arrive.
  const settings = { name, credentials: site.credentials, timeouts: { request: 5 }, ...kind.settings(device) };
  if (settings.modules !== undefined) settings.modules = modules;
  await site.run(await site.api.post("/devices", { ...settings, profile: `box-${settings.provider}` }));
  await site.importOf(name);
  const file = join(folder, `${name}.xml`);
  writeFileSync(file, boxXml("new"));
  const plan = await commandLine(site).plan(`load ${name} ${file}`);
  expect(plan.operations).toBe(2);
  device.setFaults([SALTED, ...faults]);
  await site.approve(plan);
  await meanwhile?.(device);
  const { outcomes } = await site.waitForPlan(plan.plan);
  return { name, device, outcome: outcomes[0], running: device.configXml("running") };
}

test("is not applied if the request with the secret was lost", async () => {
  const lost = fault("write", { kind: "drop-session", when: "before" }, { occurrence: 2 });
  const { outcome, running } = await changedWith("restconf single-edits", [lost]);
  expect(running).toContain("old-secret-1");
  expect(outcome.kind, outcome.message).toBe("compensation-refused");
});

test("is not applied after an edit of running without rollback-on-error", async () => {
  const { outcome } = await changedWith("netconf writable-running", [
    fault("write", { kind: "drop-session", when: "after" }),
  ]);
  expect(outcome.kind, outcome.message).toBe("compensation-refused");
});

describe("if the device shows the rest of an unanswered atomic write", () => {
  const lostWrite = fault("write", { kind: "drop-session", when: "before" });
  const equalEdit = fault("write", { kind: "edit", when: "before", datastore: "running", config: BANNER_ONLY });
  const secondWrite = { occurrence: 2, id: "second" };

  test.each([ROLLBACK_ON_ERROR.name, "netconf plain-commit", "restconf yang-patch", "gnmi direct"])(
    "the secret is written again: %s",
    async (kind) => {
      const { name, outcome, running } = await changedWith(kind, [equalEdit, lostWrite]);
      expect(running).toContain("new-secret-1");
      expect(outcome.kind, outcome.message).toBe("applied");
      expect(await site.show(name)).toMatchObject({ sync: { kind: "in-sync" } });
    },
  );

  test("the confirm of a pending commit acknowledges the secret", async () => {
    const lostReply = fault("write", { kind: "drop-session", when: "after" });
    const { name, outcome } = await changedWith("netconf two-phase", [lostReply]);
    expect(outcome.kind, outcome.message).toBe("applied");
    expect(await site.show(name)).toMatchObject({ sync: { kind: "in-sync" } });
  });

  test("a refusal of the repeated secret fails the change", async () => {
    const refusal = fault("write", { kind: "fail", tag: "invalid-value", message: "weak password" }, secondWrite);
    const { outcome } = await changedWith(ROLLBACK_ON_ERROR.name, [equalEdit, lostWrite, refusal]);
    expect(outcome.kind, outcome.message).toBe("compensation-refused");
  });

  test("without a second answer, a condition names the secret until it is written", async () => {
    const lostRepeat = fault("write", { kind: "drop-session", when: "before" }, secondWrite);
    const { name, device, outcome } = await changedWith(ROLLBACK_ON_ERROR.name, [equalEdit, lostWrite, lostRepeat]);
    const cli = commandLine(site);
    expect(outcome).toMatchObject({ kind: "applied", message: expect.stringContaining(PASSWORD) });
    expect(await site.show(name)).toMatchObject({ sync: { kind: "drift" }, attention: ["SecretUnconfirmed"] });
    expect((await cli.tenure("status")).out).toContain(`${name}: SecretUnconfirmed: the write of ${PASSWORD}`);
    expect(await cli.apply(`plan create --device ${name} --direction enforce`)).toMatch(/^applied/u);
    expect(device.configXml("running")).toContain("new-secret-1");
    const { sync, attention } = await site.show(name);
    expect([sync.kind, attention]).toEqual(["in-sync", undefined]);
  });
});

describe("is not applied if its repeat stores all but the secret", () => {
  const lostWrite = fault("write", { kind: "drop-session", when: "before" });
  const partialRepeat = fault("write", ALL_BUT_PASSWORD, { occurrence: 2 });
  const refusedEdit = fault(
    "write",
    { kind: "fail", tag: "invalid-value", message: "weak password" },
    { occurrence: 3 },
  );
  const lostRead = fault("read", { kind: "drop-session", when: "before" }, { ...AFTER_BANNER, id: "lost-read" });

  test.each([
    ["netconf writable-running", "the same session", [partialRepeat]],
    ["restconf single-edits", "the same session", [refusedEdit]],
    [ROLLBACK_ON_ERROR.name, "a later attempt", [partialRepeat, lostRead]],
    ["netconf plain-commit", "a later attempt", [partialRepeat, lostRead]],
    ["restconf yang-patch", "a later attempt", [partialRepeat, lostRead]],
    ["gnmi direct", "a later attempt", [partialRepeat, lostRead]],
  ])("%s, read back in %s", async (kind, _reader, faults) => {
    const { outcome, running } = await changedWith(kind, [lostWrite, ...faults]);
    expect(running).toContain("old-secret-1");
    expect(outcome.kind, outcome.message).toBe("compensation-refused");
    expect(outcome.message).toContain("The commit was sent 2 times");
  });
});

test("is not applied if the worker dies between the refusal of the secret and the undo", async () => {
  const heldUndo = fault("edit-config", { kind: "hold", when: "before" }, AFTER_BANNER);
  const faults = [fault("write", ALL_BUT_PASSWORD), heldUndo];
  const { outcome, running } = await changedWith("netconf plain-commit", faults, async (device) => {
    await eventually("the undo", () => device.heldBy("hold") > 0 || undefined);
    await site.worker().kill();
    device.releaseFault("hold");
    await site.restart();
  });
  expect(running).toContain("old-secret-1");
  expect(outcome.kind, outcome.message).toBe("compensation-refused");
  expect(outcome.message).toContain("weak password");
});
