import { expect, test } from "vitest";
import type { Inconsistency, ServiceState } from "../../../services/desired-state.ts";
import { decommissionBody, serviceWithout } from "../../../services/ownership/decommission.ts";

const departure = {
  leaving: [{ id: "d1", name: "r1", formerNames: ["old"], labels: { role: "spine", site: "ams" } }],
  remaining: [{ id: "d2", name: "r2", labels: { site: "ams" } }],
};

const service = (more: Partial<ServiceState>): ServiceState => ({
  name: "s",
  definition: { name: "d", version: "1", document: "0" },
  parameters: "{}",
  targets: ["d1", "d2"],
  status: { kind: "consistent" },
  revision: 1,
  paused: false,
  ...more,
});

const missingOn = (device: string): Inconsistency => ({
  reason: "missing",
  device,
  path: "/m:a",
  required: undefined,
  found: undefined,
  by: undefined,
  revision: 1,
});

test.each([
  [["r1", "r2"], ["r2"]],
  [["old", "r2"], ["r2"]],
  [["site=ams"], ["site=ams"]],
  [["r2", "role=spine"], ["r2"]],
  [["r1", "role!=spine"], ["r2"]],
  [["role=spine"], ["r2"]],
])("the targets %j become %j, which still resolve", (targets, expected) => {
  expect(serviceWithout(service({ details: { inputs: { targets } } }), departure)?.details).toEqual({
    inputs: { targets: expected },
  });
});

test("details of the device are dropped, and the others kept", () => {
  const kept = { allocations: [{ pool: "vlans", key: "", value: "7" }], checks: [{ device: "d2", checks: [] }] };
  const details = {
    ...kept,
    checks: [{ device: "d1", checks: [] }, ...kept.checks],
    resources: [{ device: "d1", family: "f", familyVersion: 1, resources: [] }],
    inputs: { targets: ["*"], metadata: [{ device: "d1", name: "r1" }] },
  };
  expect(serviceWithout(service({ details }), departure)?.details).toEqual({ ...kept, inputs: { targets: ["*"] } });
});

test("a service stays inconsistent on its other devices, and one without any is removed", () => {
  const services = [
    service({ name: "both", status: { kind: "inconsistent", because: [missingOn("d1"), missingOn("d2")] } }),
    service({ name: "dead", status: { kind: "inconsistent", because: [missingOn("d1")] } }),
    service({ name: "only", targets: ["d1"] }),
    service({ name: "other", targets: ["d2"] }),
  ];
  const body = decommissionBody(
    {
      revision: 1,
      devices: new Map(),
      definitions: new Map(),
      services: new Map(services.map((each) => [each.name, each])),
    },
    departure,
  );
  expect(body.services.map(({ kind, name }) => `${kind} ${name}`)).toEqual(["put both", "put dead", "remove only"]);
  expect(body.statuses).toEqual([
    { service: "both", status: { kind: "inconsistent", because: [missingOn("d2")] } },
    { service: "dead", status: { kind: "consistent" } },
  ]);
});
