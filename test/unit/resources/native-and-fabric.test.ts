import { describe, expect, test } from "vitest";
import { documentText } from "../../../services/discovery/document-text.ts";
import { objectCounts } from "../../../services/discovery/object-counts.ts";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { changesOf, refusalOf, specOf } from "../../support/resources/edits/trial.ts";
import { changeOf, configured } from "../../support/resources/effects.ts";
import { fabricSamples } from "../../support/resources/fabric-samples.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { compileSet } from "../../support/resources/module-set.ts";
import { ruleResult } from "../../support/resources/rule-result.ts";

const schema = await compileSet(ciSet("junos"));
const POLICY = "/configuration/policy-options/policy-statement[name='p']";
const policy = (statement) =>
  resource("RoutingPolicy", "p", { name: "p", statements: [{ name: "a", action: "accept", ...statement }] });

describe("a policy that no kind can express", () => {
  async function adopted() {
    const lab = new ResourceLab(schema);
    await lab.configure({
      [`${POLICY}/term[name='b']/then/tag/tag`]: 7,
      [`${POLICY}/term[name='a']/then/metric/add`]: 5,
    });
    const [before, findings] = [lab.fork(), await lab.discover()];
    await lab.put(documentText(findings.proved[0], "p", ["r1"]));
    expect(changesOf(before, lab)).toEqual([]);
    return { lab, findings, subtree: specOf(findings.proved[0]).subtrees[0] };
  }

  test("is native, with all its obstacles, and is removed whole", async () => {
    const { lab, findings } = await adopted();
    expect(objectCounts([findings])).toEqual([{ kind: "RoutingPolicy", portable: 0, native: 1, unread: 0, owned: 0 }]);
    expect(findings.proved[0].obstacles).toHaveLength(2);
    expect(await lab.discover()).toMatchObject({ proved: [], skipped: [{ reason: "owned" }] });
    lab.remove("p");
    expect(lab.text()).toBe("");
  });

  test.for([true, undefined])("follows its edits, with exclusive: %s", async (exclusive) => {
    const {
      lab,
      subtree: { path, value },
    } = await adopted();
    const [first, second] = value.term;
    for (const term of [
      [second, first],
      [second, { name: "c", from: { tag: [2, 1] } }, first],
      [{ name: "c", from: { tag: [1] } }],
      [first],
    ]) {
      const [fresh, document] = [
        new ResourceLab(schema),
        resource("Native", "p", { subtrees: [{ path, value: { term } }] }, { exclusive }),
      ];
      await Promise.all([lab, fresh].map((each) => each.put([document])));
      expect(lab.text()).toBe(fresh.text());
      expect(lab.text().match(/(?<=term )\w/gu)).toEqual(term.map(({ name }) => name));
    }
  });
});

test.for([
  [POLICY, { term: [{ from: {} }] }, "needs name"],
  [POLICY, { trem: [] }, "trem"],
  ["/configuration/policy-options/policy-statement", {}, "expected policy-statement[name=..]"],
  ["/configuration/protocols/bgp", { "authentication-key": "hunter2" }, "is a secret"],
])("Native refuses %s with %j", async ([path, value, says]) => {
  const refusal = await refusalOf(new ResourceLab(schema), [resource("Native", "n", { subtrees: [{ path, value }] })]);
  expect(refusal).toContain(says);
  expect(refusal).not.toContain("hunter2");
});

test.for(["together", "later"])(
  "a rule that is put %s adds to a statement, and the addition survives its edits",
  async (when) => {
    const lab = new ResourceLab(schema);
    const rule = [
      {
        kind: "definition",
        name: "tag",
        version: "1",
        rules: [{ path: `${POLICY}/term[name='a']/then/tag/tag`, value: 7 }],
      },
      { kind: "service", name: "tag", definition: "tag", targets: ["r1"] },
    ];
    for (const documents of when === "later" ? [[policy({})], rule] : [[policy({}), ...rule]]) await lab.put(documents);
    await lab.put([policy({ set: { med: 5 } })]);
    expect(lab.text()).toMatch(/metric 5\s+tag tag 7/u);
    expect([lab.status("p"), lab.status("tag")]).toEqual(["consistent", "consistent"]);
  },
);

test("a statement with a space in its name is portable", async () => {
  const lab = new ResourceLab(schema);
  await lab.configure({ [`${POLICY}/term[name='from peers']/then/metric/metric`]: 5 });
  expect(objectCounts([await lab.discover()])).toMatchObject([{ portable: 1 }]);
});

test("a list in use can be replaced, and is never left empty", async () => {
  const lab = new ResourceLab(schema);
  const list = (member) => resource("CommunityList", "l", { name: "l", members: [member] });
  await lab.put([list("1:1"), policy({ match: { communityList: "l" } })]);
  await lab.put([list("2:2")]);
  expect([lab.text().match(/members .*/gu), lab.status("p")]).toEqual([["members 2:2"], "consistent"]);
  lab.remove("l");
  expect(lab.text()).toContain("members 2:2");
  lab.remove("p");
  expect(lab.text()).toBe("");
});

test("effects name the lost adjacencies and VNIs", async () => {
  const treeOf = (...names) =>
    configured(
      schema,
      fabricSamples("junos").flatMap(({ kind, name, spec }) => (names.includes(name) ? [[kind, spec]] : [])),
    );
  const base = ["loopback", "uplink", "red"];
  const { effects } = changeOf(await treeOf(...base, "isis", "vtep", "bridged", "routed"), await treeOf(...base));
  for (const sentence of [
    "IS-IS loses its adjacencies on et-0/0/1",
    "VLAN 10 loses VNI 10010",
    "VRF red loses VNI 5000",
  ])
    expect(JSON.stringify(effects)).toContain(sentence);
});

test("a rule's addition stays on its ACL entry", async () => {
  const lab = new ResourceLab(schema);
  const acl = (...ports) =>
    resource("ACL", "acl", {
      name: "f",
      entries: ports.map((destinationPort) => ({ action: "deny", protocol: "tcp", destinationPort })),
    });
  await lab.put([acl(22)]);
  await lab.put([
    {
      kind: "definition",
      name: "q",
      version: "1",
      rules: [
        {
          path: "/configuration/firewall/family/inet/filter[name='f']/term[name='10']/then/forwarding-class",
          value: "nc",
        },
      ],
    },
    { kind: "service", name: "q", definition: "q", targets: ["r1"] },
  ]);
  const before = lab.fork();
  await lab.put([acl(80, 22)]);
  expect(changesOf(before, lab).filter(({ path }) => path.includes("term[name='10']"))).toEqual([]);
  expect([lab.status("acl"), lab.status("q")]).toEqual(["consistent", "consistent"]);
  expect(() => lab.remove("acl")).toThrow("only the settings of service q");
  for (const name of ["q", "acl"]) lab.remove(name);
  expect(lab.text()).toBe("");
});

test("a Native entry cannot leave while another service owns a part of it", async () => {
  const [lab, path] = [new ResourceLab(schema), "/configuration/routing-instances/instance[name=i]"];
  await lab.put([
    resource("Native", "outer", { subtrees: [{ path, value: { "instance-type": "evpn" } }] }),
    resource("Native", "inner", { subtrees: [{ path: `${path}/protocols/evpn` }] }),
  ]);
  expect(() => lab.remove("outer")).toThrow("only the settings of service inner");
});

test("the same holds in a service with other resources", async () => {
  const [lab, path] = [new ResourceLab(schema), "/configuration/routing-instances/instance[name=i]"];
  const resources = [
    { kind: "VLAN", spec: { id: 5 } },
    { kind: "Native", spec: { subtrees: [{ path, value: { "instance-type": "evpn" } }] } },
  ];
  await lab.put([
    { kind: "definition", name: "d", version: "1", resources },
    { kind: "service", name: "outer", definition: "d", targets: ["r1"] },
    resource("Native", "inner", { subtrees: [{ path: `${path}/protocols/evpn` }] }),
  ]);
  expect(() => lab.remove("outer")).toThrow("only the settings of service inner");
});

test("a change to multihoming has an effect, and one beside it has none", async () => {
  const port = (value) =>
    configured(schema, [["Native", { subtrees: [{ path: "/configuration/interfaces/interface[name=ae0]", value }] }]]);
  const esi = { identifier: "00:01" };
  const effects = async (value) => JSON.stringify(changeOf(await port({ esi }), await port(value)).effects);
  expect(await effects({})).toContain("esi ae0 (Multihoming) is removed");
  expect(await effects({ esi: { identifier: "00:02" } })).toContain("esi ae0 (Multihoming) changes");
  expect(await effects({ esi, description: "x" })).not.toContain("esi");
});

test("the copy of a peer does not state the family that its address implies", async () => {
  const [lab, group] = [new ResourceLab(schema), "/configuration/protocols/bgp/group[name='g']"];
  await lab.configure({
    "/configuration/routing-options/autonomous-system/as-number": "65001",
    [`${group}/type`]: "external",
    [`${group}/neighbor[name='192.0.2.1']/peer-as`]: "65002",
  });
  const [peer] = (await lab.discover({ kinds: ["BGPPeer"] })).proved;
  await lab.put([resource("BGPPeer", "copy", { ...specOf(peer), address: "192.0.2.2" })]);
  expect(lab.text()).toContain("192.0.2.2");
  expect(lab.text()).not.toContain("family");
});

test("removing an ACL that cannot be read has an effect", async () => {
  const subtrees = [{ path: "/configuration/firewall/filter[name=f]/term[name=t]/then/next", value: "term" }];
  const vlan = ["VLAN", { id: 5 }];
  const { effects } = changeOf(
    await configured(schema, [vlan, ["Native", { subtrees }]]),
    await configured(schema, [vlan]),
  );
  expect(JSON.stringify(effects)).toContain("which may be in use, is removed");
});

test.for(["bridge-domains/domain[name='blue']/vxlan", "vxlan"])("the VNI in %s is unread, and native", async (path) => {
  const lab = new ResourceLab(schema);
  const instance = "/configuration/routing-instances/instance[name='edge']";
  await lab.configure({ [`${instance}/instance-type`]: "virtual-switch", [`${instance}/${path}/vni`]: 7030 });
  expect(lab.read("EVPNInstance").unread).toMatchObject([{ name: "VNI 7030" }]);
  expect(ruleResult(lab, "EVPNInstance", "value.vni < 7000")).toBe("unknown");
  expect(objectCounts([await lab.discover({ kinds: ["EVPNInstance"] })])).toMatchObject([{ native: 1 }]);
});
