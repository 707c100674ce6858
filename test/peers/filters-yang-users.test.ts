/** On YANG devices, a default, an implicit entry or a user of a filter is evaluated or named as unknown. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { Schema } from "../../model/schema.ts";
import { effectClasses } from "../../plan/documents/plan-document.ts";
import { describePeer } from "../support/peer-suite.ts";
import { ciSet, missingSet } from "../support/resources/ci-sets.ts";
import { type Specs, changeOf } from "../support/resources/effects.ts";
import { importedLab } from "../support/resources/imported.ts";
import { ResourceLab, resource } from "../support/resources/lab.ts";
import { compileSet } from "../support/resources/module-set.ts";

type Values = Readonly<Record<string, unknown>>;
type Config = readonly [specs: Specs, values?: Values];

async function treeOf(schema: Schema, [specs, values = {}]: Config) {
  const lab = new ResourceLab(schema);
  await lab.put(specs.map(([kind, spec], at) => resource(kind, `r${at}`, spec)));
  lab.forgetServices();
  if (Object.keys(values).length > 0) await lab.configure(values);
  return lab.tree();
}

async function change(schema: Schema, before: Config, after: Config) {
  const { effects } = changeOf(await treeOf(schema, before), await treeOf(schema, after));
  const filters = effects.filter(({ filter }) => filter !== undefined);
  return {
    text: filters.map(({ message }) => message).join("\n"),
    opens: effectClasses(effects).includes("opens-filter"),
    isDisruptive: filters.some(({ operations }) => operations.length > 0),
  };
}

const BGP: Specs = [["BGP", { asn: 65001, routerId: "10.0.0.1" }]];
const hide = (ge: number): Specs => [
  ...BGP,
  ["PrefixList", { name: "small", entries: [{ prefix: "192.0.2.0/24", ge, le: 32 }] }],
  ["RoutingPolicy", { name: "hide", statements: [{ name: "10", match: { prefixList: "small" }, action: "accept" }] }],
];
const WEB = { action: "permit", protocol: "tcp", destinationPort: 443 };
const attach = (port: string) => [{ interface: port, direction: "in" }];

const iosxe = ciSet("iosxe");
describePeer("filters on iosxe", missingSet(iosxe), () => {
  const later = fileURLToPath(new URL("../support/resources/modules/iosxe-later", import.meta.url));
  const implement = new RegExp(`${iosxe.implement.source}|^tenure-iosxe-later$`, "u");
  const set = { paths: [...iosxe.paths, later], implement };
  let schema: Promise<Schema> | undefined;
  const of = async (before: Config, after: Config) => change(await (schema ??= compileSet(set)), before, after);
  const bgp = "/native/router/bgp[id='65001']";
  const ipv4 = `${bgp}/address-family/no-vrf/ipv4[af-name='unicast']/ipv4-unicast`;
  const suppress = {
    [`${ipv4}/aggregate-address[ipv4-address='192.0.2.0'][ipv4-mask='255.255.255.0']/as-set`]: undefined,
  };
  const suppressed = { ...suppress, [Object.keys(suppress).join().replace("as-set", "suppress-map")]: "hide" };
  const safe = { [`${bgp}/bgp/safe-ebgp-policy`]: undefined };
  const peer = (more: object = {}): Specs => [
    ...hide(25),
    ["BGPPeer", { address: "203.0.113.2", peerAs: 65002, ...more }],
  ];

  test("the removal of the entries for neighbor discovery has an unknown effect", async () => {
    const discovery = [135, 136].map((icmpType) => ({ action: "permit", protocol: 58, icmpType }));
    const entries = [...discovery, WEB].map((entry, at) => ({ ...entry, sequence: 10 * (at + 1) }));
    const specs: Specs = [
      ["Interface", { name: "GigabitEthernet1", ipv6: ["2001:db8::1/64"] }],
      ["ACL", { name: "edge", version: "ipv6", entries, attach: attach("GigabitEthernet1") }],
    ];
    const before = await importedLab(set, specs);
    const after = await importedLab(set, specs, /sequence='[12]0'/u);
    const text = JSON.stringify(changeOf(before.tree(), after.tree()).effects);
    expect(text).toContain("the implicit permit of neighbor discovery");
  });

  test("a narrower suppress map opens, and so does its removal", async () => {
    expect(await of([hide(25), suppressed], [hide(28), suppressed])).toMatchObject({
      text: expect.stringContaining("no longer suppresses 192.0.2.0/24 ge 25 le 27"),
      opens: true,
    });
    expect(await of([hide(25), suppressed], [hide(25), suppress])).toMatchObject({ opens: true });
  });

  test("under RFC 8212, the first policy of an external peer opens", async () => {
    expect(await of([peer(), safe], [peer({ exportPolicy: "hide" }), safe])).toMatchObject({
      text: expect.stringContaining("now advertises 192.0.2.0/24 ge 25"),
      opens: true,
    });
  });

  test("RFC 8212 stops the routes of external peers only", async () => {
    expect(await of([peer()], [peer(), safe])).toMatchObject({
      text: expect.stringContaining("no longer advertises any IPv4 route"),
      isDisruptive: true,
    });
    expect((await of([peer({ peerAs: 65001 })], [peer({ peerAs: 65001 }), safe])).text).toBe("");
  });

  test("a further prefix list of a peer, and one that is defined after its use, have an unknown effect", async () => {
    const list = (direction: string) => ({
      [`${ipv4}/neighbor[id='203.0.113.2']/prefix-list[inout='${direction}']/prefix-list-name`]: "small",
    });
    const mapped = peer({ importPolicy: "hide" });
    expect((await of([mapped], [mapped, list("in")])).text).toContain("this use of a list");
    const [router, small, , neighbor] = peer();
    const { text } = await of([[router, neighbor], list("in")], [[router, small, neighbor], list("in")]);
    expect(text).toContain("while it is not defined");
  });

  test("a list that leaves an interface template, or a port with its template, may open", async () => {
    const specs: Specs = [
      ["Interface", { name: "GigabitEthernet1", description: "users" }],
      ["ACL", { name: "users", entries: [WEB] }],
    ];
    const template = "/native/template/template_details[template_name='access']";
    const filtered = { [`${template}/ip/access-group`]: "users" };
    const port = {
      "/native/interface/GigabitEthernet[name='1']/source/template/template-name[template-name='access']": undefined,
    };
    for (const after of [{ [template]: undefined, ...port }, filtered])
      expect(await of([specs, { ...filtered, ...port }], [specs, after])).toMatchObject({ opens: true });
  });
});

const openconfig = ciSet("openconfig");
describePeer("filters on openconfig", missingSet(openconfig), () => {
  test("an explicit last deny of an IPv6 list may stop neighbor discovery", async () => {
    const specs: Specs = [
      ["Interface", { name: "eth1", ipv6: ["2001:db8::1/64"] }],
      ["ACL", { name: "edge", version: "ipv6", entries: [{ ...WEB, sequence: 10 }], attach: attach("eth1") }],
    ];
    const schema = await compileSet(openconfig);
    const explicit = await treeOf(schema, [specs]);
    const implicit = await importedLab(openconfig, specs, /acl-entry\[sequence-id='(?!10')/u);
    expect(JSON.stringify(changeOf(implicit.tree(), explicit).effects)).toContain("the implicit permit of ICMPv6");
  });
});

const junos = ciSet("junos");
describePeer("filters on junos", missingSet(junos), () => {
  const of = async (before: Config, after: Config) => change(await compileSet(junos), before, after);
  const bgp = "/configuration/protocols/bgp";
  const group = (name: string, member: string): Values => ({
    [`${bgp}/group[name='${name}']/peer-as`]: "65002",
    [`${bgp}/group[name='${name}']/${member}`]: undefined,
  });
  const peers = { ...group("up", "neighbor[name='203.0.113.2']"), ...group("hosts", "allow[.='10.9.0.0/24']") };
  const imports = (name: string): Values => ({ [`${bgp}/group[name='${name}']/import[.='hide']`]: undefined });

  test("the end of RFC 8212 opens a peer, and may open dynamic ones", async () => {
    const strict = { ...peers, [`${bgp}/defaults/ebgp/no-policy/receive`]: "reject" };
    const { text, ...classes } = await of([BGP, strict], [BGP, peers]);
    expect(text).toMatch(/203\.0\.113\.2.*now accepts any IPv4 route/u);
    expect(text).toMatch(/10\.9\.0\.0\/24.*unknown/u);
    expect(classes).toEqual({ opens: true, isDisruptive: true });
  });

  test("dynamic peers that lose their policy may open", async () => {
    const kept = { ...peers, ...imports("up") };
    expect(await of([hide(25), { ...kept, ...imports("hosts") }], [hide(25), kept])).toMatchObject({ opens: true });
  });
});
