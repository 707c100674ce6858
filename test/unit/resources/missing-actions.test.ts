import { expect, test } from "vitest";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { compileSet } from "../../support/resources/module-set.ts";

const junos = await compileSet(ciSet("junos"));
const path = "/configuration/policy-options/policy-statement[name='p']/term[name='a']";
const term = (name, value?, more?) => resource("Native", name, { subtrees: [{ path, value }] }, more);
const from = { protocol: ["bgp"] };
const WARNING = [expect.stringContaining("policy-statement p term a will have no final action")];

test.for([
  ["nothing else", {}, { onRemove: "restore" }],
  ["a match", { [`${path}/from/protocol[.='bgp']`]: undefined }, {}],
  ["another action", { [`${path}/then/metric/metric`]: 5 }, {}],
])("removing the replaced action of a term with %s warns", async ([, given, more]) => {
  const lab = new ResourceLab(junos);
  await lab.configure({ ...given, [`${path}/then/accept`]: undefined });
  await lab.put([term("own", { then: { reject: true } }, more)]);
  expect(lab.warnings).toEqual([]);
  lab.remove("own");
  expect(lab.warnings).toEqual(WARNING);
});

test.for([undefined, { from }])("a term that stays for a second owner of %j warns", async (value) => {
  const lab = new ResourceLab(junos);
  await lab.put([term("own", { then: { reject: true } })]);
  await lab.put([term("second", value)]);
  expect(lab.warnings).toEqual([]);
  lab.remove("own");
  expect(lab.warnings).toEqual(WARNING);
});

test.for([undefined, { from }])("a missing term that is listed with %j warns", async (value) => {
  const lab = new ResourceLab(junos);
  await lab.put([term("own", value)]);
  expect(lab.warnings).toEqual(WARNING);
});

test("a changed action and a deleted term do not warn", async () => {
  const lab = new ResourceLab(junos);
  await lab.put([term("own", { from, then: { reject: true } })]);
  await lab.put([term("own", { from, then: { accept: true } })]);
  expect(lab.warnings).toEqual([]);
  lab.remove("own");
  expect(lab.warnings).toEqual([]);
});

test("an exclusive resource that omits an existing action warns", async () => {
  const lab = new ResourceLab(junos);
  await lab.configure({ [`${path}/then/reject`]: undefined });
  await lab.put([term("own", { from }, { exclusive: true })]);
  expect(lab.warnings).toEqual(expect.arrayContaining(WARNING));
});

test("a policy term that loses `next term` does not warn", async () => {
  const lab = new ResourceLab(junos);
  await lab.put([term("own", { from, then: { next: "term" } })]);
  await lab.put([term("own", { from })]);
  expect(lab.warnings).toEqual([]);
});
