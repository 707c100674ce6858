import { beforeAll, expect, test } from "vitest";
import type { Schema } from "../../../model/schema.ts";
import { prepareInstances } from "../../../services/compile/prepare-instances.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import type { InstanceDetails } from "../../../services/instance-details.ts";
import { previousResources } from "../../../services/resources/previous-resources.ts";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { compileSet } from "../../support/resources/module-set.ts";
import { valueOf } from "../../support/results.ts";
import { withoutPauses } from "../../../model/steps.ts";

let schema: Schema;
beforeAll(async () => {
  schema = await compileSet(ciSet("junos"));
});

function previousOf(spec: object, details: InstanceDetails): unknown {
  const text = JSON.stringify(resource("VLAN", "v", spec));
  const instance = valueOf(readSubmission([{ name: "v.yaml", text }])).instances[0]!;
  const [prepared] = valueOf(prepareInstances([[instance, { definition: instance.ownDefinition!, document: "" }]]));
  const resources = [{ kind: "VLAN", name: "7", origin: "adopted" }] as const;
  return withoutPauses(
    previousResources(
      { details: { ...details, resources: [{ device: "id", family: "junos", familyVersion: 1, resources }] } },
      prepared,
      [{ id: "id", device: "r1", schema, isSecret: () => false }],
    ),
  ).get("id");
}

test("the previous document has the device name and pool values of its put", () => {
  const details = {
    inputs: { targets: [], metadata: [{ device: "id", name: "former" }] },
    allocations: [{ pool: "gone", key: "k", value: "7" }],
  };
  expect(previousOf({ id: "${allocate('gone', 'k', 7)}", name: "${device}" }, details)).toMatchObject([
    { spec: { id: 7, name: "former" } },
  ]);
});

test.each([8, "${vars.id}"])("a recorded object is unknown if the document now gives VLAN %s", (id) => {
  expect(previousOf({ id }, {})).toEqual([{ kind: "VLAN", name: "7", origin: "adopted", spec: undefined }]);
});

test("a list that moves to another service is not deleted", async () => {
  const lab = new ResourceLab(schema);
  const port = (service: string, spec: object): object => resource("Interface", service, { name: "xe-0/0/1", ...spec });
  const switchport = { mode: "trunk", vlans: [10] };
  await lab.put([resource("VLAN", "v", { id: 10 }), port("a", { description: "up", switchport })]);
  const before = lab.text();
  await lab.put([port("a", { description: "up" }), port("b", { switchport })]);
  expect([lab.text(), lab.warnings]).toEqual([before, []]);
});
