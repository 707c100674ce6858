/** A filter that loses its document while it is in use stays whole, until its last user is removed. */
import { describe, expect, test } from "vitest";
import { filterOf } from "../../../services/ownership/draft/used-filters.ts";
import { cliLab } from "../../support/resources/cli-lab.ts";
import { importedLab } from "../../support/resources/imported.ts";
import { type ResourceLab, resource } from "../../support/resources/lab.ts";

const peer = (name: string, address: string): object =>
  resource("BGPPeer", name, { address, peerAs: 65002, importPolicy: "IN" });
const LIST = resource("PrefixList", "list", {
  name: "BOGONS",
  entries: [{ prefix: "10.0.0.0/8" }, { prefix: "192.168.0.0/16" }],
});
const POLICY = resource("RoutingPolicy", "policy", {
  name: "IN",
  statements: [
    { name: 10, match: { prefixList: "BOGONS" }, action: "reject" },
    { name: 20, set: { localPreference: 50 }, action: "accept" },
  ],
  otherwise: "reject",
});
const frrLab = async (): Promise<ResourceLab> => (await cliLab("frr", "router bgp 65001")).lab;

describe.for(["frr", "junos", "srlinux"] as const)("on %s", (family) => {
  const router = (): Promise<ResourceLab> =>
    family === "frr" ? frrLab() : importedLab(family, [["BGP", { asn: 65001, routerId: "10.0.0.1" }]]);

  test("a prefix list stays whole for a policy, and is deleted with it", async () => {
    const lab = await router();
    const empty = lab.text();
    await lab.put([LIST, POLICY]);
    const whole = lab.text();
    lab.remove("list");
    expect(lab.text()).toBe(whole);
    await lab.put([POLICY]);
    expect(lab.text()).toBe(whole);
    lab.remove("policy");
    expect(lab.text()).toBe(empty);
  });

  test("a policy stays whole until its last peer is removed", async () => {
    const lab = await router();
    await lab.put([LIST, POLICY, peer("a", "192.0.2.1"), peer("b", "192.0.2.2")]);
    const policies = (): unknown[] => [...lab.read("RoutingPolicy").found.values()].map(({ spec }) => spec);
    const whole = policies().find((spec) => spec.name === "IN");
    lab.remove("policy");
    expect(policies()).toContainEqual(whole);
    lab.remove("a");
    expect(policies()).toContainEqual(whole);
    lab.remove("b");
    expect(lab.text()).not.toMatch(/\bIN\b/u);
  });
});

test("a route map that no kind expresses stays whole", async () => {
  const lab = await frrLab();
  const subtrees = [
    { path: "/route-map[name=IN][seq=10]", value: { action: "permit", "on-match-goto": 20 } },
    { path: "/route-map[name=IN][seq=20]", value: { action: "permit", "match-tag": 7 } },
  ];
  await lab.put([resource("Native", "map", { subtrees }, { exclusive: true })]);
  await lab.put([peer("a", "192.0.2.1")]);
  const whole = lab.text();
  lab.remove("map");
  expect(lab.text()).toBe(whole);
  expect(lab.explanations.filter(({ path }) => path.includes("[seq='20']"))).toMatchObject([
    { kind: "kept", keepers: expect.arrayContaining([expect.objectContaining({ service: "a" })]) },
  ]);
  lab.remove("a");
  expect(lab.text()).not.toContain("route-map");
});

test("a filter stays whole for a leafref that no service owns", async () => {
  const lab = await importedLab("srlinux", [["BGP", { asn: 65001, routerId: "10.0.0.1" }]]);
  await lab.put([LIST, POLICY, peer("a", "192.0.2.1")]);
  lab.forgetServices();
  await lab.put([LIST, POLICY]);
  const whole = lab.text();
  lab.remove("list", "policy");
  expect(lab.text()).toBe(whole);
});

test.for([
  ["/ip-prefix-list[name=BOGONS]/seq[seq=90]", { rule: "permit 172.16.0.0/12" }],
  ["/route-map[name=IN][seq=90]", { action: "deny" }],
] as const)("an addition to a filter in use is deleted with its service: %s", async ([path, value]) => {
  const lab = await frrLab();
  await lab.put([LIST, POLICY]);
  lab.forgetServices();
  await lab.put([POLICY, peer("a", "192.0.2.1")]);
  const before = lab.text();
  await lab.put([resource("Native", "more", { subtrees: [{ path, value }] })]);
  lab.remove("more");
  expect(lab.text()).toBe(before);
});

test("an SNMP community is no filter, although its list is named like a BGP community's", async () => {
  const { lab } = await cliLab("ios", "snmp-server community text RO\nip prefix-list OWN seq 5 permit 10.0.0.0/8\n");
  const entries = [...lab.desired.items].filter(([, { item }]) => item.kind === "entry").map(([path]) => path);
  const filters = new Set(entries.flatMap((path) => filterOf(lab.tree().schema, path) ?? []));
  expect(entries).toContainEqual(expect.stringContaining("snmp-server-community["));
  expect([...filters]).toEqual([expect.stringContaining("OWN")]);
});
