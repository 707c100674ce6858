/** A write that ends without an answer, and includes a secret which no read can verify. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { fault } from "../faults/cell.ts";
import { DEVICE_KINDS, WRITABLE_RUNNING } from "../faults/device-kinds.ts";
import { commandLine } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";
import { BOX_MODULE } from "../unit/plan/device-model.ts";

const profileOf = (provider) => `kind: device-profile
name: box-${provider}
provider: ${provider}
secrets: [{ path: /box:box/user/password, returned: opaque }]
`;
const boxXml = (age) =>
  `<box xmlns="urn:tenure:test:box"><banner>${age}</banner><user><name>ops</name><password>${age}-secret-1</password></user></box>`;

const SALTED = fault("read", { kind: "vary", path: "/box:box/user[name='ops']/password" }, { occurrence: "every" });

const ROLLBACK_ON_ERROR = {
  ...WRITABLE_RUNNING,
  name: "netconf rollback-on-error",
  simulator: { offer: { ...WRITABLE_RUNNING.simulator.offer, rollbackOnError: "offered" } },
};

let folder, site;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "tenure-unanswered-"));
  const profiles = ["netconf", "restconf"].map((provider) => {
    const file = join(folder, `${provider}.yaml`);
    writeFileSync(file, profileOf(provider));
    return file;
  });
  site = await startSite({ config: { profiles } });
});
afterAll(async () => {
  await site.stop();
  rmSync(folder, { recursive: true });
});

/** Changes the banner and the password. */
async function changedWith(kindName, faults) {
  const kind = [...DEVICE_KINDS, ROLLBACK_ON_ERROR].find((each) => each.name === kindName);
  const name = kindName.replace(" ", "-");
  const modules = [{ name: "box.yang", text: BOX_MODULE }];
  const device = await site.start(name, { ...kind.simulator, modules, initialConfigXml: boxXml("old") });
  // Without a lock, Tenure waits twice the timeout for an unanswered write to arrive.
  const settings = { name, credentials: site.credentials, timeouts: { request: 5 }, ...kind.settings(device) };
  await site.run(await site.api.post("/devices", { ...settings, profile: `box-${settings.provider}` }));
  await site.importOf(name);
  const file = join(folder, `${name}.xml`);
  writeFileSync(file, boxXml("new"));
  const plan = await commandLine(site).plan(`load ${name} ${file}`);
  expect(plan.operations).toBe(2);
  device.setFaults([SALTED, ...faults]);
  const { outcomes } = await site.apply(plan);
  return { outcome: outcomes[0], running: device.configXml("running") };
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

test.each(["restconf yang-patch", ROLLBACK_ON_ERROR.name])(
  "is applied if the device shows the rest of an atomic write: %s",
  async (kind) => {
    const { outcome, running } = await changedWith(kind, [fault("write", { kind: "drop-session", when: "after" })]);
    expect(running).toContain("new-secret-1");
    expect(outcome.kind).toBe("applied");
  },
);
