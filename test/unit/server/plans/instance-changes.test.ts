/** What a plan says of the service instances that it changes. */
import { expect, test } from "vitest";
import { instanceChanges } from "../../../../server/delivery/plans/planning/instance-changes.ts";
import { planHeader } from "../../../../plan/documents/plan-document.ts";
import { planText } from "../../../support/plan-text.ts";
import type { ServiceState, ServiceWrite } from "../../../../services/desired-state.ts";

const put = (name: string, version: string, parameters: object, targets: readonly string[]) =>
  ({
    kind: "put",
    name,
    definition: { name: "jumbo", version, document: `document of ${version}` },
    parameters: JSON.stringify(parameters),
    targets,
  }) as const;
const standing = (write: Extract<ServiceWrite, { kind: "put" }>): [string, ServiceState] => [
  write.name,
  { ...write, status: { kind: "consistent" }, revision: 1, paused: false },
];
const names = new Map([
  ["d1", "r1"],
  ["d2", "r2"],
]);

test("a new one with all that it says, a changed one with what differs, one that goes; one that is put as it stands is left out", () => {
  const present = new Map([
    standing(put("core", "1", { mtu: 9000, port: "eth0" }, ["d1"])),
    standing(put("old", "1", {}, ["d1"])),
    standing(put("same", "1", { mtu: 1 }, ["d1"])),
  ]);
  const services: readonly ServiceWrite[] = [
    put("new", "2", { mtu: 1400 }, ["d2", "d1"]),
    put("same", "1", { mtu: 1 }, ["d1"]),
    put("core", "2", { mtu: 8000, port: "eth0" }, ["d1", "d2"]),
    { kind: "remove", name: "old" },
  ];
  const header = planHeader({
    direction: "change",
    policy: "all-or-nothing",
    scope: { kind: "proposal" },
    allowUnrelated: false,
    includeDrift: false,
    approval: { policy: "default", approvals: 1, author: "may-approve" },
    instances: instanceChanges({ services }, present, names),
    sections: {},
  });
  const text = planText(header, []);
  expect(text.slice(text.indexOf("Services\n"), text.lastIndexOf("\n\n") + 1)).toMatchInlineSnapshot(`
    "Services
      ~ service core
      ~   definition jumbo 1 -> jumbo 2
      +   targets r2
      ~   mtu 9000 -> 8000
      + service new
      +   definition jumbo 2
      +   targets r1, r2
      +   mtu 1400
      - service old
    "
  `);
});
