/** Safety settings that change while a plan is open. */
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { knowledgeDocument } from "../../../graph/documents/device-knowledge.ts";
import { emptyTree } from "../../../model/tree.ts";
import { noQuirks } from "../../../plan/device/device-quirks.ts";
import { impactStaleness } from "../../../server/delivery/plans/staleness/raised-impact.ts";
import { unusableRules } from "../../../server/inventory/policies/unusable-validation-rules.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { checkBase } from "../../../server/delivery/transactions/check-base.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { DEVICE, PlanningLab } from "../../support/planning-lab.ts";

const MODULE = `module box { namespace "urn:box"; prefix b;
  list line { key id; leaf id { type string; } leaf input { type string; } leaf acl { type string; } } }`;
const PUT = {
  kind: "put",
  yaml: `{kind: definition, name: box, version: 1, rules: [{path: "/box:line[id='vty']/input", value: none}]}
---
{kind: service, name: box, definition: box, targets: [r1]}`,
} as const;
let lab, plan, section;

const open = (text: string, validationPolicy?) =>
  PlanningLab.open({ modules: [{ name: "box", text }], validationPolicy }, emptyTree);
const policyWith = (rule: object) => ({ name: "site", rules: [{ severity: "error", ...rule }], exemptions: [] });
const contextOf = ({ store, registry }, validationPolicy?) =>
  serverContext({ store, registry, approval: { author: "may-approve" }, validationPolicy });

async function preflightCodes(profile: object, policy?: object): Promise<string[]> {
  lab.changeProfile({ managementPaths: [], quirks: noQuirks, ...profile });
  const { causes = [] } = await checkBase(contextOf(lab, policy), { ...plan, devices: [DEVICE], writes: [DEVICE] });
  return causes.map(({ code }) => code);
}

beforeEach(async () => {
  lab = await open(MODULE);
  ({ section } = await lab.plan(PUT));
  [{ plan }] = await lab.store.plans();
});
afterEach(() => lab.close());

test.each([
  [{ managementPaths: ["/box:line"] }, ["impact-changed"]],
  [{ managementPaths: ["/box:line/input"] }, ["impact-changed"]],
  [{ quirks: { ...noQuirks, sessionReset: ["/box:line"] } }, ["impact-changed"]],
  [{ userLeafs: ["/box:line/box:id"] }, ["impact-changed"]],
  [{ userLeafs: ["/box:line/box:acl"] }, []],
  [{ managementPaths: ["/box:line[id='console']", "/box:line/acl"] }, []],
])("an open plan is stale only if the new profile raises its impact class (%#)", async (profile, codes) => {
  expect(await preflightCodes(profile)).toEqual(codes);
});

test.each([
  { managementPaths: ["/box:lime"] },
  { userLeafs: ["/box:line"] },
  { quirks: { ...noQuirks, secrets: [{ path: "/box:line/box:pasword", returned: "stable" }] } },
])("a profile path that became unusable blocks an open plan until it is corrected: %j", async (profile) => {
  expect(await preflightCodes(profile)).toEqual(["profile-unusable"]);
  expect(await preflightCodes({ userLeafs: [] })).toEqual([]);
});

test("an open plan is stale if a new management path refers to a node that it changes", async () => {
  await lab.close();
  const text = MODULE.replace("list line", 'leaf ssh { type leafref { path "/line/id"; } } list line');
  const running = { "box:ssh": "vty", "box:line": [{ id: "vty" }] };
  lab = await PlanningLab.open({ modules: [{ name: "box", text }] }, (schema) => jsonTree(schema, running));
  await lab.plan(PUT);
  [{ plan }] = await lab.store.plans();
  expect(await preflightCodes({ managementPaths: ["/box:ssh"] })).toEqual(["impact-changed"]);
  expect(await preflightCodes({ managementPaths: ["/box:ssh"], routingInstances: ["/box:line"] })).toEqual([]);
});

test("a plan of a release that ignored a list among the management paths is stale", async () => {
  lab.changeProfile({ managementPaths: ["/box:line"], routingInstances: [], quirks: noQuirks });
  const context = contextOf(lab);
  const { documents } = lab.store;
  const { memory } = JSON.parse(await documents.getText(section.profile));
  const { routingInstances: _, ...earlier } = context.profileOf(await context.device(DEVICE));
  const profile = await documents.put(knowledgeDocument(earlier, memory));
  const unmarked = await documents.put(JSON.stringify({ ...section, profile }));
  const contents = JSON.parse(await documents.getText(plan.contents));
  contents.sections[0].section = unmarked;
  const record = { ...plan, contents: await documents.put(JSON.stringify(contents)) };
  expect(await impactStaleness(context, { plan: { record, devices: [DEVICE] } })).toMatchObject([
    { code: "impact-changed" },
  ]);
});

test.each([
  { schemaPaths: ["/box:line/imput"] },
  { paths: ["/box:line[name='vty']"] },
  { paths: ["/box:line/input"] },
  { paths: ["/box:line[id='vty']/box:input"] },
])("a validation rule that can match nothing blocks an open plan: %j", async (rule) => {
  expect(await preflightCodes({}, policyWith(rule))).toEqual(["policy-unusable"]);
});

test.each([
  { schemaPaths: ["/box:line/box:input", "/other:line"] },
  { paths: ["/", "/box:line", "/box:line[id='vty']/input"] },
  { paths: ["/box:lime"], severity: "ignore" },
  { paths: ["/box:lime"], codes: ["unknown-node"] },
])("a usable or harmless validation rule blocks nothing: %j", async (rule) => {
  expect(await preflightCodes({}, policyWith(rule))).toEqual([]);
});

test("a validation rule for an unknown node refuses a change, unless another device has the node", async () => {
  const policy = policyWith({ schemaPaths: ["/box:line/acl"] });
  const older = await open(MODULE.replace("leaf acl", "leaf filter"), policy);
  onTestFinished(() => older.close());
  await expect(older.record(PUT.yaml)).rejects.toThrow("the modules have no box:acl in line");

  const [newer] = await lab.store.devices();
  vi.spyOn(older.store, "devices").mockResolvedValue([newer]);
  const schemaOf = (digest: string) => contextOf(digest === newer.moduleSet ? lab : older).schemaOf(digest);
  expect(await unusableRules({ ...contextOf(older, policy), schemaOf }, [{ device: DEVICE }])).toEqual([]);
});
