/** Releases model the same statement differently. Each test changes the small modules as a release does. */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { KINDS } from "../../../resources/families.ts";
import { readModules } from "../../../simulator/simulator-config.ts";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { refusalOf } from "../../support/resources/edits/trial.ts";
import { fabricSamples } from "../../support/resources/fabric-samples.ts";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { expectRebuild } from "../../support/resources/rebuild.ts";
import { type FamilyName, policyService, samplesFor } from "../../support/resources/samples.ts";
import { sampleSets } from "../../support/resources/survey.ts";
import { add } from "../../support/resources/tenants.ts";
import { valueOf } from "../../support/results.ts";

async function labOn(family: FamilyName, pattern: RegExp, replacement: string): Promise<ResourceLab> {
  const modules = await readModules(ciSet(family).paths);
  const changed = modules.map((each) => ({ ...each, text: each.text.replace(pattern, replacement) }));
  expect(changed).not.toEqual(modules);
  return new ResourceLab(valueOf(compileYang(changed, { implement: "all", features: "all" })));
}

describe("before Junos 24.4, irb-symmetric-routing has no presence", () => {
  const SYMMETRIC = "irb-symmetric-routing";
  const targets = { importTarget: "64500:20", exportTarget: "64500:20" };
  const vrf = ["VRF", { name: "blue", routeDistinguisher: "192.0.2.1:20", ...targets }] as const;
  const router = async (): Promise<ResourceLab> => {
    const lab = await labOn("junos", /(?<=irb-symmetric-routing \{) presence "on";/u, "");
    await add(lab, [vrf]);
    return lab;
  };

  test("a routed VNI is created and removed", async () => {
    const lab = await router();
    const before = lab.text();
    await lab.put([resource("EVPNInstance", "routed", { vrf: "blue", vni: 5020 })]);
    expect(lab.text()).toMatch(/irb-symmetric-routing vni .?5020/u);
    lab.remove("routed");
    expect(lab.text()).toBe(before);
  });

  test.for([true, false])("the discovered files rebuild it only if the original has it: %s", async (isSymmetric) => {
    const lab = await router();
    const evpn = "/configuration/routing-instances/instance[name='blue']/protocols/evpn";
    await lab.configure({
      [`${evpn}/ip-prefix-routes/advertise`]: "direct-nexthop",
      [`${evpn}/ip-prefix-routes/encapsulation`]: "vxlan",
      [`${evpn}/ip-prefix-routes/vni`]: 5020,
      ...(isSymmetric && { [`${evpn}/${SYMMETRIC}/vni`]: 5020 }),
    });
    const { rebuilt, failures } = await expectRebuild(lab);
    expect(failures).toEqual([]);
    expect(rebuilt.text().split("\n").sort()).toEqual(lab.text().split("\n").sort());
  });
});

describe("SR Linux 24.3 has the result next-policy, but takes one export policy", () => {
  const bgp = resource("BGP", "bgp", { asn: 65001, routerId: "10.0.0.1", redistribute: ["static"] });
  const router = async (): Promise<ResourceLab> => {
    const lab = await labOn("srlinux", /leaf-list (\w+-policy) \{[^}]*\}/gu, "leaf $1 { type policy; }");
    await lab.put([...policyService("srlinux"), bgp]);
    return lab;
  };

  test.for(["edge", ["edge"]])("a peer gets the policy %j without a guard", async (exportPolicy) => {
    const lab = await router();
    await lab.put([resource("BGPPeer", "peer", { address: "10.1.0.2", peerAs: 64500, exportPolicy })]);
    expect(lab.text()).toContain("export-policy edge");
    expect(lab.text()).not.toContain("tenure-guard");
  });
});

test.for([
  ["set.nextHopSelf", /enum self;/u, { set: { nextHopSelf: true }, action: "accept" }],
  ["action continue", /enum next-statement;/u, { action: "continue" }],
  ["action next-policy", /enum next-policy;/gu, { action: "next-policy" }],
] as const)("an SR Linux release without the value for %s refuses it by that name", async ([feature, value, rest]) => {
  const lab = await labOn("srlinux", value, "enum other;");
  const policy = resource("RoutingPolicy", "p", { name: "p", statements: [{ name: 10, ...rest }] });
  expect(await refusalOf(lab, [policy])).toBe(
    `spec.statements.0: on r1: RoutingPolicy p: the device's model cannot express ${feature} [UnsupportedField]`,
  );
});

/** The small OpenConfig modules with peer groups, listen ranges, static routes and the IS-IS of EOS. `global` is added to that container. */
function openconfigLab(global = ""): ResourceLab {
  const config = (...names: string[]): string =>
    `container config { ${names.map((name) => `leaf ${name} { type string; }`).join(" ")} }`;
  const list = (name: string, key: string, content: string): string =>
    `list ${name} { key ${key}; leaf ${key} { type string; } ${content} }`;
  const family = list("afi-safi", "afi-safi-name", config("afi-safi-name", "enabled"));
  const settings = config("peer-group-name", "peer-as", "send-community");
  const group = list("peer-group", "peer-group-name", `${settings} container afi-safis { ${family} }`);
  const range = list("dynamic-neighbor-prefix", "prefix", config("prefix", "peer-group"));
  const hop = list("next-hop", "index", config("index", "next-hop"));
  const route = list("static", "prefix", `${config("prefix")} container next-hops { ${hop} }`);
  const af = `list af { key "afi-name safi-name"; leaf afi-name { type string; } leaf safi-name { type string; }
    ${config("afi-name", "safi-name", "enabled", "max-ecmp-paths")} }`;
  const level = list("level", "level-number", config("level-number", "enabled", "metric-style"));
  const circuit = list(
    "interface",
    "interface-id",
    `${config("interface-id", "enabled")} container levels { ${level} }`,
  );
  const isis = `container isis { container levels { ${level} } container interfaces { ${circuit} } container global {
    container config { leaf-list net { type string; } leaf level-capability { type string; } } container afi-safi { ${af} } } }`;
  const protocols = ["BGP", "ISIS", "STATIC"].map((name) => `identity ${name} { base protocol; }`);
  const extended = (text: string): string =>
    text
      .replace("container network-instances {", `identity protocol; ${protocols.join(" ")} $&`)
      .replace("leaf identifier { type string; }", "leaf identifier { type identityref { base protocol; } }")
      .replace("container global {", `$& container dynamic-neighbor-prefixes { ${range} } ${global}`)
      .replace("leaf auth-password", "leaf peer-group { type string; } $&")
      .replace("container bgp {", `${isis} container static-routes { ${route} } $& container peer-groups { ${group} }`);
  const modules = SMALL_MODULES.map(({ name, text }) => ({ name, text: extended(text) }));
  return new ResourceLab(valueOf(compileYang(modules, { implement: "all", features: "all" })));
}

describe("EOS keeps the groups of all VRFs in the default instance", () => {
  const EOS_AUGMENT = "container vpn-ipv4 { leaf-list import-target { type string; } }";
  const shared = resource("BGPGroup", "shared", { name: "g", peerAs: 2 });
  const inVrf = resource("BGPGroup", "own", { name: "g", vrf: "red", peerAs: 2 });
  const MEMBERS = [
    ["BGPPeer", { address: "10.1.0.2", vrf: "red", group: "g" }],
    ["BGPDynamicPeer", { prefix: "10.1.0.0/24", vrf: "red", group: "g" }],
  ] as const;
  const router = async (global: string): Promise<ResourceLab> => {
    const lab = openconfigLab(global);
    await add(lab, [
      ["VRF", { name: "red" }],
      ["BGP", { asn: 1 }],
      ["BGP", { asn: 1, vrf: "red" }],
    ]);
    return lab;
  };

  test("a group in a VRF is refused there, and not on other devices", async () => {
    expect(await refusalOf(await router(EOS_AUGMENT), [inVrf])).toMatch(/^spec\.vrf: on r1: .*EOS shares its groups/u);
    expect(await refusalOf(await router(""), [inVrf])).toBeUndefined();
  });

  test.for(MEMBERS)("a %s in a VRF joins such a group, which then cannot be removed", async ([kind, spec]) => {
    const lab = await router(EOS_AUGMENT);
    expect(await refusalOf(lab, [shared, resource(kind, "member", spec)])).toBeUndefined();
    expect(() => lab.remove("shared")).toThrow("inherits its settings");
  });

  test.for(MEMBERS)("a %s in a VRF with its own group does not hold the other one", async ([kind, spec]) => {
    const lab = await router("");
    await lab.put([shared, inVrf, resource(kind, "member", spec)]);
    lab.remove("shared");
    expect([...lab.read("BGPGroup").found.values()]).toMatchObject([{ spec: { vrf: "red" } }]);
  });
});

describe("EOS limits the paths of IS-IS in each address family", () => {
  const spec = { net: "49.0001.0000.0000.0001.00", ipv6: true, maximumPaths: 8, interfaces: [{ name: "eth0" }] };
  const router = async (): Promise<ResourceLab> => {
    const lab = openconfigLab();
    await add(lab, [
      ["Interface", { name: "eth0", ipv4: ["10.1.0.1/24"] }],
      ["ISIS", spec],
    ]);
    return lab;
  };

  test("maximumPaths is written to each, and reads back", async () => {
    const lab = await router();
    expect(lab.text().match(/max-ecmp-paths .?8/gu)).toHaveLength(2);
    expect([...lab.read("ISIS").found.values()]).toMatchObject([{ spec: { maximumPaths: 8 } }]);
  });

  test("it is unknown if they differ", async () => {
    const lab = await router();
    const [first] = [...lab.desired.items.keys()].filter((path) => path.endsWith("/max-ecmp-paths"));
    await lab.configure({ [first]: "2" });
    const [found] = lab.read("ISIS").found.values();
    expect(found.spec.maximumPaths).toBeUndefined();
    expect(found.unreadFields).toEqual({ maximumPaths: "its address families differ" });
  });
});

test.for([
  ["preference", { preference: 9, nextHops: [{ address: "10.1.0.2" }] }],
  ["nextHops", { nextHops: [{ address: "10.1.0.2", preference: 9 }] }],
] as const)("OpenConfig modules without a route preference refuse it in the field %s", async ([field, rest]) => {
  const route = resource("StaticRoute", "route", { prefix: "0.0.0.0/0", ...rest });
  expect(await refusalOf(openconfigLab(), [route])).toMatch(new RegExp(`^spec\\.${field}: .*config/preference`, "u"));
});

test("a statement that is only a container is refused if that has no presence", async () => {
  const lab = await labOn("srlinux", /(?<=container blackhole \{)\s*presence [^;]*;/u, "");
  const route = resource("StaticRoute", "sink", { prefix: "198.18.0.0/15", discard: true });
  expect(await refusalOf(lab, [route])).toMatch(/cannot store \S*blackhole without content/u);
});

test.for(["junos", "srlinux"] as const)(
  "%s without any presence container: each sample is refused, or gives a tree",
  async (family) => {
    for (const samples of [samplesFor(family), fabricSamples(family)]) {
      const lab = await labOn(family, /\b(?:presence|mandatory|min-elements) [^;]*;/gu, "");
      await refusalOf(lab, policyService(family));
      for (const { kind, name, spec } of samples) {
        await refusalOf(lab, [resource(kind, name, spec)]);
        expect(() => lab.tree(), name).not.toThrow();
      }
      expect(lab.state.services.size).toBeGreaterThan(samples.length / 2);
    }
  },
);

test("the samples for each release use every field of every kind", () => {
  const samples = (["junos", "srlinux", "iosxe"] as const).flatMap(sampleSets).flat();
  const fieldsIn = (schema: unknown): string[] =>
    Object.entries(schema ?? {}).flatMap(([key, value]) => [
      ...(key === "properties" ? Object.keys(value) : []),
      ...(typeof value === "object" ? fieldsIn(value) : []),
    ]);
  const unused = [...KINDS].flatMap(([kind, { schema }]) => {
    const text = JSON.stringify(samples.filter((each) => each.kind === kind).map(({ spec }) => spec));
    const fields = kind === "Native" ? [] : fieldsIn(z.toJSONSchema(schema, { io: "input", unrepresentable: "any" }));
    return fields.filter((field) => !text.includes(`"${field}":`)).map((field) => `${kind}.${field}`);
  });
  expect(unused).toEqual([]);
});
