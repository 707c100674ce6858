/** Each phrase of a device's exported text is searched, and compared with a search of that text. */
import { describe, expect, test } from "vitest";
import type { FoundNode } from "../../../analysis/search/node-search.ts";
import { searchItems, searchVersion, searchesOf } from "../../../analysis/search/search-device.ts";
import { textMatcher } from "../../../analysis/search/text-matcher.ts";
import { itemsOf } from "../../../codec/items.ts";
import { valueOf as storedValue } from "../../../graph/baseline/column.ts";
import { schemaPathOf } from "../../../model/path.ts";
import { withoutPauses } from "../../../model/steps.ts";
import type { DataTree } from "../../../model/tree.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { columnFilters } from "../../../server/intent/queries/search-filters.ts";
import { treeText } from "../../../server/inventory/running/version-text.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { valueOf } from "../../support/results.ts";
import { smallSyntax, textTools } from "../../support/set-text.ts";

interface Device {
  readonly tree: DataTree;
  readonly profile?: DeviceProfile;
}

function compiled(bodies: Record<string, string>) {
  const sources = Object.entries(bodies).map(([name, body]) => ({
    name,
    text: `module ${name} { yang-version 1.1; namespace "urn:${name}"; prefix ${name}; ${body} }`,
  }));
  return valueOf(compileYang(sources, { implement: "all", features: "all" }));
}

const TREE = compiled({
  box: `identity medium; identity fibre { base medium; }
    container vlans { list vlan { key id; leaf id { type uint16; } container config { leaf name { type string; } } } }
    container ports { list port { key name; leaf name { type string; } leaf mtu { type uint16; }
      leaf note { type string; } leaf medium { type identityref { base medium; } } leaf shutdown { type empty; }
      leaf enabled { type boolean; } leaf speed { type uint64; } container lldp { presence on; } } }
    container system { leaf banner { type string; } leaf password { type string; } leaf hash { type string; }
      leaf-list search { type string; ordered-by user; } leaf-list token { type string; }
      list user { key secret; leaf secret { type string; } }
      list route { key "to via"; ordered-by user; leaf to { type string; } leaf via { type string; } } }`,
  more: 'import box { prefix b; } augment "/b:ports/b:port" { leaf mtu { type uint16; } }',
});

/** The small Junos modules have no two leafs that share a line. */
const PAIRS = compiled({
  "junos-conf-root": `container configuration { list lsp { key name; leaf name { type string; }
    leaf setup-priority { type uint8; } leaf reservation-priority { type uint8; } } }`,
});

async function setDevice(vendor: "junos" | "srlinux", text: string): Promise<Device> {
  return { tree: valueOf(textTools(await smallSyntax(vendor)).read(text)) };
}

async function cliDevice(name: string, text: string): Promise<Device> {
  const { read, profile } = await cliModel(name);
  return { tree: read(text), profile };
}

/** Every secret has the word `sesame`. */
const DEVICES: Record<string, Device> = {
  tree: {
    tree: jsonTree(TREE, {
      "box:vlans": { vlan: [{ id: 20, config: { name: "staff" } }, { id: 200 }] },
      "box:ports": {
        port: [
          { name: "eth1", mtu: 9000, "more:mtu": 1400, note: 'to "core"\tleft', medium: "box:fibre", lldp: {} },
          { name: "desk 12", shutdown: [null], enabled: false, speed: "100" },
        ],
      },
      "box:system": {
        banner: "keep out\nof here",
        password: "sesame",
        hash: "$6$sesame",
        search: ["b.example", "a example"],
        token: ["sesame"],
        user: [{ secret: "sesame" }],
        route: [{ to: "far", via: "next hop" }],
      },
    }),
  },
  junos: await setDevice(
    "junos",
    `set interfaces ge-0/0/1 description "to core; {1}"
set interfaces ge-0/0/1 mtu 9000
set interfaces ge-0/0/1 ether-options 802.3ad ae0
set interfaces ge-0/0/2 unit 0 family inet address 192.0.2.1/24
set policy-options policy-statement out term z from route-filter 10.0.0.0/8 upto /24
set policy-options policy-statement out term z then community add blue
set policy-options policy-statement out term a from protocol static
set policy-options policy-statement out term a then accept
set system name-server 192.0.2.53
set system root-authentication encrypted-password "$6$sesame"
set vlans staff vlan-id 20`,
  ),
  "junos with shared lines": {
    tree: jsonTree(PAIRS, {
      "junos-conf-root:configuration": { lsp: [{ name: "east", "setup-priority": 7, "reservation-priority": 3 }] },
    }),
  },
  srlinux: await setDevice(
    "srlinux",
    `set / interface ethernet-1/1 description "to \\"spine\\"; 1"
set / network-instance blue type ip-vrf
set / network-instance blue protocols bgp afi-safi ipv4-unicast admin-state enable
set / routing-policy prefix-set own prefix 192.0.2.0/24 mask-length-range 24..32
set / system aaa authentication user ada password "$y$sesame"
set / system dns search-list [ b.example a.example c.example ]`,
  ),
  ios: await cliDevice(
    "cisco-ios-cli",
    `enable secret $9$sesame
snmp-server community sesame RO
vlan 10,20-22
vlan 30
 name staff
interface GigabitEthernet0/1
 description to core
 no switchport
 mtu 9000
router bgp 64500
 neighbor 192.0.2.2 remote-as 64501
 neighbor 192.0.2.2 password sesame
 address-family ipv4
  no neighbor 192.0.2.2 activate
 exit-address-family
banner motd ^Ckeep out
of here^C`,
  ),
  eos: await cliDevice(
    "arista-eos-cli",
    `vlan 5-7
interface Ethernet1
   switchport trunk allowed vlan 5-7,9
banner login
keep out
EOF`,
  ),
  fortios: await cliDevice(
    "fortinet-fortios-cli",
    `config system interface
    edit "port1"
        set alias "to core"
        set password sesame
    next
end`,
  ),
};

const byPath = (found: readonly FoundNode[]) => found.map(({ path, text }) => `${path} ${text}`).sort();

/** In a running version, and in desired state with only the nodes that the store would load. */
function search({ tree, profile }: Device, text: string): readonly FoundNode[] {
  const matcher = textMatcher(text);
  const searches = searchesOf({ schema: tree.schema, profile }, matcher);
  const filterOf = columnFilters(searches, matcher);
  const loaded = itemsOf(tree).filter((item) => {
    const filter = filterOf(schemaPathOf(item.path));
    const value = storedValue(item);
    return filter !== undefined && filter.value?.(value) !== false && filter.node?.(value, item.path) !== false;
  });
  const { found } = withoutPauses(searchVersion(searches, tree));
  expect(byPath(withoutPauses(searchItems(searches, loaded)).found), text).toEqual(byPath(found));
  return found;
}

/** All runs of words, also without their first and last letters. */
function phrasesOf(line: string): readonly string[] {
  const words = line.trim().split(" ");
  const runs = words.flatMap((_, start) => words.slice(start).map((__, more) => words.slice(start, start + more + 1)));
  const whole = runs.map((run) => run.join(" "));
  return [...whole, ...whole.map((each) => each.replace(/^[a-z]|[a-z]$/giu, "").trim())].filter((each) => each !== "");
}

describe.for(Object.entries(DEVICES))("%s", ([, device]) => {
  const exported = treeText(device.tree, "text").text;
  // A line is searched up to its secret. The device's own entry of a user has a secret key.
  const lines = exported
    .split("\n")
    .flatMap((line) => (/^ *user sesame/u.test(line) ? [] : line.split(/\S*sesame.*/u, 1)));
  const phrases = [...new Set(lines.flatMap(phrasesOf))];

  test("every phrase of the export is found", () => {
    expect(phrases.length).toBeGreaterThan(10);
    expect(phrases.filter((phrase) => search(device, phrase).length === 0)).toEqual([]);
  });

  test("a phrase that the export lacks is not found", () => {
    const pairs = phrases.filter((each) => each.split(" ").length === 2);
    const reversed = pairs.map((each) => each.split(" ").reverse().join(" "));
    const absent = reversed.filter((each) => !exported.replaceAll('"', "").includes(each.replaceAll('"', "")));
    expect(absent.filter((phrase) => search(device, phrase).length > 0)).toEqual([]);
  });

  test("no secret is found or shown", () => {
    const guesses = exported
      .split("\n")
      .flatMap(phrasesOf)
      .filter((each) => each.includes("sesam"));
    expect(["sesame", ...guesses].filter((guess) => search(device, guess).length > 0)).toEqual([]);
    expect(JSON.stringify(["e", "s", "o"].map((letter) => search(device, letter)))).not.toContain("sesame");
  });
});

test.for([
  ["tree", "vlan 20", ["vlan 20"]],
  ["tree", "name staff", ['name "staff"']],
  ["tree", "staff", ["staff"]],
  ["junos", "interfaces ge-0/0/1", ["set interfaces ge-0/0/1"]],
  ["junos", "MTU 9000", ["set interfaces ge-0/0/1 mtu 9000"]],
  ["ios", "vlan 21", ["vlan 21"]],
  ["junos", "vlan 20", ["set vlans staff vlan-id 20"]],
  ["eos", "vlan 6", ["vlan 6", "switchport trunk allowed vlan 5-7,9"]],
] as const)("on %s, %s is found once", ([name, text, expected]) => {
  expect(search(DEVICES[name], text).map((each) => each.text)).toEqual(expected);
});
