import { expect, test } from "vitest";
import { lockSteps } from "../../../server/delivery/transactions/locks.ts";
import { revisionLocks } from "../../../server/delivery/transactions/revision-locks.ts";

const basis = { devices: [], services: [], definitions: [] };
const EMPTY = { format: "tenure-revision/1", devices: [], services: [], definitions: [], statuses: [], basis };
const put = (name, targets = []) => ({ kind: "put", name, definition: { name: "vpn" }, targets });

test.for([3, 400, 401, 20_000])("each of %i services is locked by the digest of their revision", async (count) => {
  const names = Array.from({ length: count }, (_, at) => `customer-${at}`);
  const body = `body of ${count}`;
  const documents = { [body]: JSON.stringify({ ...EMPTY, services: names.map((name) => put(name)) }) };
  const locked = [];
  const store = {
    documents: { getText: (digest) => Promise.resolve(documents[digest]) },
    locks: { request: (request) => Promise.resolve({ kind: "granted", token: locked.push(request) }) },
  };
  const steps = lockSteps({ store }, {});
  await steps.tryLocks({ request: "r", keys: [], devices: ["d1"], body });
  await steps.acquireLocks({ request: "r", keys: [], devices: ["d1"], body });
  const stored = { request: "r", keys: ["device/d1", ...names.map((name) => `instance/${name}`), "definition/vpn"] };
  expect(locked).toEqual([stored, stored]);
});

test("an override locks its device and the service, but not the service's other targets", () => {
  const override = {
    ...EMPTY,
    devices: [{ device: "d1" }],
    statuses: [{ service: "ntp" }],
    basis: { ...basis, devices: [{ device: "d1" }, { device: "d2" }] },
  };
  expect(revisionLocks(override)).toEqual(["device/d1", "instance/ntp"]);
});

test("a target without output cannot be decommissioned during a put, but can be changed", () => {
  const held = revisionLocks({ ...EMPTY, devices: [{ device: "d1" }], services: [put("blue", ["d1", "d2"])] });
  const waits = (body) => revisionLocks({ ...EMPTY, ...body }).some((key) => held.includes(key));
  expect(waits({ removedDevices: ["d2"] })).toBe(true);
  expect(waits({ devices: [{ device: "d2" }] })).toBe(false);
});
