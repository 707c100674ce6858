/** Plan law 9: once a transaction has written, nothing that happens meanwhile makes its revision fail. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { eventually } from "../support/eventually.ts";
import { startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

let site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true });
});
afterAll(() => site.stop());

const PORT = "/tenure-demo-interfaces:interfaces/interface[name='eth7']";

/** The service creates the port, so its status depends on everything in it. */
const portService = (name, targets) => `kind: definition
name: ${name}
version: "1"
parameters: {type: object}
rules:
  - {path: "${PORT}/type", value: ethernet}
  - {path: "${PORT}/description", value: uplink}
---
kind: service
name: ${name}
definition: ${name}
parameters: {}
targets: [${targets.join(", ")}]
`;

async function planOf(...args) {
  const { out, err } = await runInProcess([...args, "--json"], { TENURE_HOME: site.folder });
  const { plan } = JSON.parse(out);
  expect(plan, out + err).toBeDefined();
  return site.plan(plan.plan ?? plan);
}

async function network(service) {
  const names = [`${service}1`, `${service}2`];
  const [first, second] = await site.imported(names);
  await site.apply(await site.put(portService(service, names)));
  return { first, second, override: await planOf("set", first.name, `${PORT}/description`, "spare") };
}

/** Holds the plan after its write while `meanwhile` runs, and expects it to be applied and recorded. */
async function applyAround(plan, device, meanwhile) {
  const action = { kind: "hold", when: "after" };
  device.setFaults([{ id: "hold", operation: "commit", occurrence: "every", action }]);
  await site.approve(plan);
  await eventually("the write", () => device.heldBy("hold") || undefined);
  await meanwhile();
  device.setFaults([]);
  const { state, reason } = await site.waitForPlan(plan.plan);
  expect(state, reason).toBe("applied");
  await site.drift([device.name]);
  const { conditions } = await site.show(device.name);
  expect(conditions.find(({ type }) => type === "InSync").status).toBe("true");
}

const describeOutOfBand = (device, text) =>
  device.edit(
    `<interfaces xmlns="urn:tenure:demo:interfaces"><interface><name>eth7</name><description>${text}</description></interface></interfaces>`,
  );
const reasonsOf = async (service) =>
  ((await site.service(service)).status.because ?? []).map(({ reason }) => reason).sort();

async function approveAndQueue(plan) {
  await site.approve(plan);
  await eventually("a wait for a lock", async () => (await site.status()).waiters[0]);
}

test("a plan on another target of an overridden service is applied without waiting", async () => {
  const { first, second, override } = await network("a");
  const other = await planOf("set", second.name, `${PORT}/mtu`, "1400");
  await applyAround(override, first, async () => {
    await site.approve(other);
    await site.planWhen(other.plan, ({ state }) => state === "applied");
  });
  expect(await site.goal(first.name)).toContain("spare");
  expect(await site.goal(second.name)).toContain("1400");
  expect(await reasonsOf("a")).toEqual(["overridden"]);
});

test("an inconsistency that an import finds meanwhile on another target is kept", async () => {
  const { first, second, override } = await network("b");
  describeOutOfBand(second, "lab");
  await applyAround(override, first, () => site.importOf(second.name));
  expect(await reasonsOf("b")).toEqual(["contradicted", "overridden"]);
});

test("an inconsistency that an import ends meanwhile does not return", async () => {
  const { first, second } = await network("c");
  describeOutOfBand(second, "lab");
  await site.importOf(second.name);
  const override = await planOf("set", first.name, `${PORT}/description`, "spare");
  describeOutOfBand(second, "uplink");
  await applyAround(override, first, () => site.importOf(second.name));
  expect(await reasonsOf("c")).toEqual(["overridden"]);
});

test("a put that adds a target does not call its service consistent after such an import", async () => {
  const { second } = await network("d");
  const [third] = await site.imported(["d3"]);
  const put = await site.put(portService("d", ["d1", "d2", "d3"]));
  expect(Object.keys((await site.plan(put.plan)).sections)).toEqual(["d3"]);
  describeOutOfBand(second, "lab");
  await applyAround(put, third, () => site.importOf(second.name));
  expect(await reasonsOf("d")).toEqual(["contradicted"]);
});

test.for([
  ["all-or-nothing", "e"],
  ["per-device", "f"],
])("a second override of the service (%s) waits, and is stale before it writes", async ([policy, service]) => {
  const { first, second, override } = await network(service);
  const other = await planOf("set", second.name, `${PORT}/description`, "lab", "--policy", policy);
  await applyAround(override, first, () => approveAndQueue(other));
  expect((await site.waitForPlan(other.plan)).state).toBe("stale");
  expect(second.configXml("running")).toContain("uplink");
});

test("decommissioning another target of the service waits", async () => {
  const { first, second, override } = await network("g");
  const other = await planOf("device", "decommission", second.name);
  await applyAround(override, first, () => approveAndQueue(other));
  await site.waitForPlan(other.plan);
  expect(await reasonsOf("g")).toEqual(["overridden"]);
});
