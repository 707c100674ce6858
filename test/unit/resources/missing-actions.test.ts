import { describe, expect, test } from "vitest";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { changeOf } from "../../support/resources/effects.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { compileSet } from "../../support/resources/module-set.ts";

const junos = await compileSet(ciSet("junos"));
const path = "/configuration/policy-options/policy-statement[name='p']/term[name='a']";
const term = (name, value?, more?) => resource("Native", name, { subtrees: [{ path, value }] }, more);
const from = { protocol: ["bgp"] };
const WARNING = ["term a of routing policy p will have no final action, so matching routes may be accepted"];

/** The effects about final actions. The put must not repeat them. */
async function effectsOf(lab: ResourceLab, change: () => unknown) {
  const before = lab.tree();
  await change();
  expect(lab.warnings.join()).not.toContain("final action");
  return changeOf(before, lab.tree()).effects.filter(({ message }) => message.includes("final action"));
}
const warningsOf = async (lab, change) => (await effectsOf(lab, change)).map(({ message }) => message);
const ofPut = (lab, ...documents) => warningsOf(lab, () => lab.put(documents));
const ofRemoval = (lab) => warningsOf(lab, () => lab.remove("own"));

test.for([
  ["nothing else", {}, { onRemove: "restore" }],
  ["a match", { [`${path}/from/protocol[.='bgp']`]: undefined }, {}],
  ["another action", { [`${path}/then/metric/metric`]: 5 }, {}],
])("removing the replaced action of a term with %s warns", async ([, given, more]) => {
  const lab = new ResourceLab(junos);
  await lab.configure({ ...given, [`${path}/then/accept`]: undefined });
  expect(await ofPut(lab, term("own", { then: { reject: true } }, more))).toEqual([]);
  expect(await ofRemoval(lab)).toEqual(WARNING);
});

test.for([undefined, { from }])("a term that stays for a second owner of %j warns", async (value) => {
  const lab = new ResourceLab(junos);
  await lab.put([term("own", { then: { reject: true } })]);
  expect(await ofPut(lab, term("second", value))).toEqual([]);
  expect(await ofRemoval(lab)).toEqual(WARNING);
});

test.for([undefined, { from }])("a missing term that is listed with %j warns", async (value) => {
  const lab = new ResourceLab(junos);
  expect(await ofPut(lab, term("own", value))).toEqual(WARNING);
});

test("a changed action and a deleted term do not warn", async () => {
  const lab = new ResourceLab(junos);
  await lab.put([term("own", { from, then: { reject: true } })]);
  expect(await ofPut(lab, term("own", { from, then: { accept: true } }))).toEqual([]);
  expect(await ofRemoval(lab)).toEqual([]);
});

test("an exclusive resource that omits an existing action warns", async () => {
  const lab = new ResourceLab(junos);
  await lab.configure({ [`${path}/then/reject`]: undefined });
  expect(await ofPut(lab, term("own", { from }, { exclusive: true }))).toEqual(WARNING);
});

test("a policy term that loses `next term` does not warn", async () => {
  const lab = new ResourceLab(junos);
  await lab.put([term("own", { from, then: { next: "term" } })]);
  expect(await ofPut(lab, term("own", { from }))).toEqual([]);
});

test("a new policy term that only sets an attribute does not warn", async () => {
  expect(await ofPut(new ResourceLab(junos), term("own", { then: { metric: { metric: 5 } } }))).toEqual([]);
});

test.for([
  ["junos", "term a of routing policy p"],
  ["junos", "routing policy p"],
  ["srlinux", "routing policy p"],
])("on %s, a portable document that takes away the verdict of %s warns", async ([family, subject]) => {
  const lab = new ResourceLab(await compileSet(ciSet(family)));
  const policy = (action, otherwise) =>
    resource("RoutingPolicy", "own", {
      name: "p",
      statements: [{ name: "a", match: { protocol: "static" }, action }],
      otherwise,
    });
  expect(await ofPut(lab, policy("reject", "reject"))).toEqual([]);
  const edit = subject.startsWith("term") ? policy("continue", "reject") : policy("reject", "continue");
  expect(await ofPut(lab, edit)).toEqual([expect.stringMatching(`^${subject} will have no final action`)]);
});

const POLICY = "/configuration/policy-options/policy-statement[name='p']";
const wholePolicy = (value) => resource("Native", "own", { subtrees: [{ path: POLICY, value }] });

test.for([
  ["with conditions", { from, then: { accept: true } }],
  ["without conditions", { then: { reject: true } }],
])("an unnamed term %s that gets a name does not warn", async ([, unnamed]) => {
  const lab = new ResourceLab(junos);
  await lab.put([wholePolicy(unnamed)]);
  expect(await ofPut(lab, wholePolicy({ term: [{ name: "last", ...unnamed }] }))).toEqual([]);
});

test("an unnamed term that keeps its conditions and loses its verdict warns", async () => {
  const lab = new ResourceLab(junos);
  await lab.put([wholePolicy({ from, then: { reject: true } })]);
  expect(await ofPut(lab, wholePolicy({ from }))).toEqual([expect.stringMatching("^routing policy p will have no")]);
});

test.for(["junos", "srlinux"])("on %s, a last statement may replace the default action", async (family) => {
  const lab = new ResourceLab(await compileSet(ciSet(family)));
  const policy = (statement, otherwise) =>
    resource("RoutingPolicy", "own", { name: "p", statements: [{ name: "a", ...statement }], otherwise });
  await lab.put([policy({ match: { protocol: "static" }, action: "reject" }, "reject")]);
  expect(await ofPut(lab, policy({ action: "reject" }, "continue"))).toEqual([]);
});

const FILTER = "/configuration/firewall/family/inet/filter[name='edge']";
const INPUT =
  "/configuration/interfaces/interface[name='et-0/0/1']/unit[name='0']/family/inet/filter/input/filter-name";
const filter = (...terms) => resource("Native", "own", { subtrees: [{ path: FILTER, value: { term: terms } }] });
const opens = (name) => `term ${name} of ACL edge will have no final action, so matching packets may be accepted`;
const last = { name: "last", then: { count: "dropped", discard: {} } };
const counting = (name) => ({ name, then: { count: "seen" } });

describe.for(["protocol", "protocol-except"])("a filter that matches by %s", (match) => {
  const ssh = { name: "ssh", from: { [match]: ["udp"] }, then: { accept: true } };

  test.for([
    ["last", [ssh, counting("last")]],
    ["watch", [counting("watch"), ssh, last]],
  ])("warns once of term %s, and names its operations", async ([name, terms]) => {
    const lab = new ResourceLab(junos);
    await lab.configure({ [INPUT]: "edge" });
    expect(await ofPut(lab, filter(ssh, last))).toEqual([]);
    const [effect, ...others] = await effectsOf(lab, () => lab.put([filter(...terms)]));
    expect([effect.message, effect.operations.length > 0, others]).toEqual([opens(name), true, []]);
  });

  test("does not warn again of a term that had no action before", async () => {
    const lab = new ResourceLab(junos);
    const created = await effectsOf(lab, () => lab.put([filter(counting("watch"), last)]));
    expect(created).toMatchObject([{ kind: "ACL", message: opens("watch"), operations: [] }]);
    expect(await ofPut(lab, filter(counting("watch"), ssh, last))).toEqual([]);
  });
});

test.for([{ then: { next: "term" } }, { then: { reject: {} } }, { filter: "common" }])(
  "a filter term with %j does not warn",
  async (content) => {
    expect(await ofPut(new ResourceLab(junos), filter({ name: "first", ...content }, last))).toEqual([]);
  },
);

test("a filter term warns only when its group no longer supplies the action", async () => {
  const lab = new ResourceLab(junos);
  await lab.configure({ "/configuration/apply-groups[.='base']": undefined });
  const inGroup = `${FILTER.replace("/firewall", "/groups[name='base']/firewall")}/term[name='last']`;
  const group = (then) => resource("Native", "group", { subtrees: [{ path: inGroup, value: { then } }] });
  expect(await ofPut(lab, group({ discard: {} }), filter(counting("last")))).toEqual([]);
  expect(await ofPut(lab, group({ log: true }))).toEqual([opens("last")]);
});

test("an SR Linux entry that loses its action warns", async () => {
  const lab = new ResourceLab(await compileSet(ciSet("srlinux")));
  const path = "/acl/acl-filter[name='edge'][type='ipv4']/entry[sequence-id='10']";
  const entry = (action) => resource("Native", "own", { subtrees: [{ path, value: { action } }] });
  expect(await ofPut(lab, entry({ log: true, drop: {} }))).toEqual([]);
  expect(await ofPut(lab, entry({ log: true }))).toEqual([expect.stringContaining("entry 10 of ACL edge")]);
});
