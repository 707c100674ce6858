/** Uses that no module, profile or kind declares are found by name. */
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { findImpact } from "../../../analysis/impact/find-impact.ts";
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { itemsOf } from "../../../codec/items.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { changeTarget } from "../../../plan/target.ts";
import { indexNames } from "../../../resources/references/name-index.ts";
import { familyFor } from "../../../services/resources/device-family.ts";
import { changeReader, effectMessages } from "../../../services/resources/read-change.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { jsonTree } from "../../support/json-tree.ts";
import { openedEntries, packed } from "../../support/packed-trees.ts";
import { ciSet } from "../../support/resources/ci-sets.ts";
import { importedLab } from "../../support/resources/imported.ts";
import type { ResourceLab } from "../../support/resources/lab.ts";
import { valueOf } from "../../support/results.ts";

const CLASSES = fileURLToPath(new URL("../../support/resources/modules/junos-classes", import.meta.url));
const junos = ciSet("junos");
const modules = { paths: [...junos.paths, CLASSES], implement: /^junos-|-classes$/u };

const COS = "/configuration/class-of-service";
const FILTER = "/configuration/firewall/family/inet/filter";
const TENANT = {
  [`${COS}/forwarding-classes/class[name='bulk']/queue-num`]: 4,
  [`${FILTER}[name='acme-in']/term[name='all']/then/forwarding-class`]: "bulk",
  "/configuration/interfaces/interface[name='et-0/0/1']/unit[name='0']/family/inet/filter/input/filter-name": "acme-in",
};
const SCHEDULER_MAP = { [`${COS}/scheduler-maps[name='core']/forwarding-class[name='bulk']/scheduler`]: "bulk" };
const CLASSIFIER = { [`${COS}/classifiers/dscp[name='core']/forwarding-class[name='bulk']/code-point`]: "af11" };
const QUEUE = { [`${COS}/restricted-queues/forwarding-class[name='bulk']/queue`]: 1 };
const CORE = {
  ...TENANT,
  ...SCHEDULER_MAP,
  ...CLASSIFIER,
  ...QUEUE,
  [`${COS}/schedulers[name='bulk']/priority`]: "low",
  [`${COS}/rewrite-rules/dscp[name='core']/forwarding-class[name='voice']/code-point`]: "ef",
  [`${COS}/interfaces/interface[name='et-0/0/1']/scheduler-map`]: "core",
  [`${COS}/interfaces/interface[name='et-0/0/2']/rewrite-rules/dscp[name='core']`]: undefined,
  [`${FILTER}[name='other']/term[name='bulk']/then/accept`]: undefined,
  "/configuration/forwarding-options/storm-control-profiles[name='default']/level": 5,
  "/configuration/interfaces/interface[name='et-0/0/3']/unit[name='0']/family/ethernet-switching/storm-control/profile-name":
    "default",
  "/configuration/interfaces/interface[name='et-0/0/3']/description": "bulk",
};

async function router(values: Readonly<Record<string, unknown>>): Promise<ResourceLab> {
  const lab = await importedLab(modules, [
    ["VRF", { name: "acme", routeDistinguisher: "192.0.2.1:10" }],
    ["Interface", { name: "et-0/0/1", vrf: "acme", ipv4: ["198.51.100.1/30"] }],
  ]);
  await lab.configure(values);
  return lab;
}

function pathOf(lab: ResourceLab, words: string): string {
  return [...lab.desired.items.keys()].find((path) => pathWords(path) === `configuration ${words}`)!;
}

describe("on a device with modules", async () => {
  const lab = await router(CORE);
  const profile = await loadProfile("juniper-junos");
  const warningsWithout = (words: string): readonly string[] => {
    const after = changeTarget(lab.tree(), { put: [], remove: [pathOf(lab, words)] });
    const messages = effectMessages(profile, lab.tree(), after).filter((each) => /still used|incomplete/u.test(each));
    return messages.map((each) => each.replaceAll(/configuration (?:class-of-service )?/gu, ""));
  };

  test.for([
    [
      "class-of-service forwarding-classes class bulk",
      "classifiers dscp core forwarding-class bulk, firewall family inet filter acme-in term all, " +
        "restricted-queues forwarding-class bulk, scheduler-maps core forwarding-class bulk",
    ],
    ["class-of-service schedulers bulk", "scheduler-maps core forwarding-class bulk"],
    ["class-of-service scheduler-maps core", "interfaces interface et-0/0/1"],
    ["class-of-service rewrite-rules dscp core", "interfaces interface et-0/0/2 rewrite-rules dscp core"],
    ["forwarding-options storm-control-profiles default", "interfaces interface et-0/0/3 unit 0"],
  ])("deleting %s names its users, and not those of its namesakes", ([entry, users]) => {
    const [warning, ...others] = warningsWithout(entry);
    expect(warning).toContain(`${entry.replace("class-of-service ", "")} is removed, but is still used by `);
    expect(warning.split("used by ")[1].split(", ").sort()).toEqual(users.split(", "));
    expect(others).toEqual([]);
  });

  test.for([
    "class-of-service scheduler-maps core forwarding-class bulk",
    "class-of-service restricted-queues forwarding-class bulk",
    "class-of-service classifiers dscp core",
    "class-of-service interfaces interface et-0/0/1",
    "class-of-service interfaces interface et-0/0/2 rewrite-rules dscp core",
    "firewall family inet filter other term bulk",
  ])("deleting %s leaves no user", (entry) => {
    expect(warningsWithout(entry)).toEqual([]);
  });

  test("impact follows the same names", async () => {
    const { schema } = lab.tree();
    const { softReferences } = profile.quirks;
    const device = { desired: lab.desired, schema, family: familyFor(schema, profile), softReferences };
    const source = { device: () => Promise.resolve(device), targets: () => [], pause: () => Promise.resolve() };
    const path = pathOf(lab, "class-of-service schedulers bulk");
    const { steps, notEvaluated } = await findImpact(source, { device: "r1", path });
    expect(steps.map((step) => pathWords(step.path))).toEqual([
      "configuration class-of-service scheduler-maps core forwarding-class bulk scheduler",
    ]);
    expect(notEvaluated).toEqual([]);
  });
});

describe("the routing table of a VRF", async () => {
  const OPTIONS = "/configuration/routing-options";
  const lab = await router({
    [`${OPTIONS}/static/route[name='10.1.0.0/16']/next-table`]: "acme.inet.0",
    [`${OPTIONS}/static/route[name='10.2.0.0/16']/next-table`]: "acme-lab.inet.0",
    [`${OPTIONS}/rib-groups[name='leak']/import-rib`]: "acme.inet6.0",
    "/configuration/system/host-name": "acme.example.net",
  });

  test("is a use of the VRF, and a host name is not", async () => {
    const after = changeTarget(lab.tree(), { put: [], remove: [pathOf(lab, "routing-instances instance acme")] });
    const messages = effectMessages(await loadProfile("juniper-junos"), lab.tree(), after);
    expect(messages.filter((each) => /still used|incomplete/u.test(each))).toEqual([
      "VRF acme is removed, but is still used by configuration routing-options rib-groups leak, " +
        "configuration routing-options static route 10.1.0.0/16",
    ]);
  });
});

describe("on a device whose policies are programs", () => {
  const text = `module box { namespace box; prefix b;
    grouping set { leaf set-name { type string; } }
    container route-policies {
      list route-policy { key route-policy-name; leaf route-policy-name { type string; } leaf rpl-route-policy { type string; } }
    }
    container prefix-sets { list prefix-set { key set-name; uses set; } }
    container community-sets { list community-set { key set-name; uses set; } }
    container accesses { list access { key access-list-name; leaf access-list-name { type string; } } }
    container lldp { list interface { key name; leaf name { type string; } } }
    list area { key name; leaf name { type string; } }
    list peer {
      key name;
      leaf name { type string; }
      leaf route-policy-in { type string; }
      leaf acl-name { type string; }
      leaf interface { type string; }
      leaf area { type string; }
      leaf login-message { type string; }
    }
  }`;
  const schema = valueOf(compileYang([{ name: "box.yang", text }], { implement: "all", features: "all" }));
  const policy = (name: string, body = "pass"): object => ({
    "route-policy-name": name,
    "rpl-route-policy": `route-policy ${name}\n  ${body}\nend-policy\n`,
  });
  const tree = jsonTree(schema, {
    "box:route-policies": {
      "route-policy": [
        policy("CUST", "if (destination in CUST or destination in CUST) then\n apply inner\n endif"),
        policy("TAG", "# apply SPARE\n if community matches-any BOTH then\n drop\n endif"),
        ...["inner", "SPARE", "drop", "ALL", "any", "LIMIT"].map((name) => policy(name)),
      ],
    },
    "box:prefix-sets": { "prefix-set": ["CUST", "BOTH", "ARG"].map((name) => ({ "set-name": name })) },
    "box:community-sets": { "community-set": [{ "set-name": "BOTH" }] },
    "box:accesses": { access: ["100", "7"].map((name) => ({ "access-list-name": name })) },
    "box:lldp": { interface: [{ name: "all" }] },
    "box:area": [{ name: "0" }],
    "box:peer": [
      { name: "a", "route-policy-in": "LIMIT(ARG, 7)", "acl-name": "100", "login-message": "ask for SPARE" },
      { name: "b", "route-policy-in": "ALL", interface: "all", area: "0" },
      { name: "c", "route-policy-in": "any", area: "7" },
    ],
  });
  const warningsWithout = (words: string): readonly string[] => {
    const remove = itemsOf(tree).flatMap(({ path }) => (pathWords(path) === words ? path : []));
    expect(remove).toHaveLength(1);
    return effectMessages(undefined, tree, changeTarget(tree, { put: [], remove }));
  };

  test.for([
    ["prefix-sets prefix-set CUST", "route-policies route-policy CUST"],
    ["community-sets community-set BOTH", "route-policies route-policy TAG"],
    ["route-policies route-policy inner", "route-policies route-policy CUST"],
    ["route-policies route-policy LIMIT", "peer a"],
    ["route-policies route-policy ALL", "peer b"],
    ["route-policies route-policy any", "peer c"],
    ["accesses access 100", "peer a"],
  ])("deleting %s names its user", ([entry, user]) => {
    expect(warningsWithout(entry)).toEqual([`${entry} is removed, but is still used by ${user}`]);
  });

  test("an argument may be a use", () => {
    expect(warningsWithout("prefix-sets prefix-set ARG")).toEqual([
      expect.stringMatching(/peer a .*may refer to it$/u),
    ]);
  });

  test.for([
    ["a comment and a message", "route-policies route-policy SPARE"],
    ["a keyword", "route-policies route-policy drop"],
    ["a set of another type", "prefix-sets prefix-set BOTH"],
    ["another number", "accesses access 7"],
    ["a word that selects", "lldp interface all"],
    ["a number that identifies no filter", "area 0"],
  ])("%s is no use", ([, entry]) => {
    expect(warningsWithout(entry)).toEqual([]);
  });
});

describe("a tenant", () => {
  const tenantDocuments = async (more: object): Promise<string[]> => {
    const lab = await router({ ...TENANT, ...more });
    const { proved } = await lab.discover();
    return proved.filter(({ tenant }) => tenant === "acme").map(({ name }) => name);
  };
  const CLASS = "class-of-service forwarding-classes class bulk";

  test("has a class that only its filter names", async () => {
    expect(await tenantDocuments({})).toEqual(expect.arrayContaining(["acme-in", CLASS]));
  });

  test.for([
    ["a scheduler map", SCHEDULER_MAP],
    ["a classifier", CLASSIFIER],
    ["a list that is keyed by classes", QUEUE],
    ["a value of unknown meaning", { [`${COS}/schedulers[name='slow']/priority`]: "bulk" }],
  ] as const)("does not have a class whose name is also in %s", async ([, more]) => {
    const documents = await tenantDocuments(more);
    expect(documents).toContain("acme-in");
    expect(documents).not.toContain(CLASS);
  });

  test("loses the class of a filter that it has to share", async () => {
    const documents = await tenantDocuments({ [`${COS}/schedulers[name='slow']/priority`]: "acme-in" });
    expect(documents.sort()).toEqual(["acme", "et-0/0/1"]);
  });
});

describe("on a CLI device", () => {
  const warnings = async (profileName: string, deleted: string, kept: string): Promise<readonly string[]> => {
    const { profile, read } = await cliModel(profileName);
    const { effects } = changeReader(profile)(read(`${deleted}\n${kept}`), read(kept));
    return effects.flatMap(({ message, filter }) => (filter === undefined ? message : []));
  };
  const LIST = "ip access-list standard PEERS\n 10 permit 192.0.2.1";

  test("a line without a pattern uses a list by one of its words", async () => {
    const kept = "line vty 0 4\n access-class PEERS in\nip msdp sa-filter in 192.0.2.9 access-list PEERS";
    const [warning] = await warnings("cisco-ios-cli", LIST, kept);
    expect(warning).toMatch(/PEERS is removed, but is still used by "access-class PEERS in" in line vty .*"ip msdp/u);
  });

  test("a numbered list is used only where the word before the number says so", async () => {
    const kept = "ip msdp sa-filter in 192.0.2.9 list 10\nip msdp sa-filter out 192.0.2.9 list 20 ttl 10";
    expect(await warnings("cisco-ios-cli", "access-list 10 permit 192.0.2.1", kept)).toEqual([
      'access-list 10 is removed, but is still used by "ip msdp sa-filter in 192.0.2.9 list 10"',
    ]);
  });

  test("a block without a pattern has users too", async () => {
    const kept = "interface GigabitEthernet1\n lldp network-policy-profile PHONES";
    expect(await warnings("cisco-ios-cli", "media-policy profile PHONES\n vlan 10", kept)).toEqual([
      'media-policy profile PHONES is removed, but is still used by "lldp network-policy-profile PHONES" in interface GigabitEthernet1',
    ]);
  });

  test("a word that nothing explains may be a use", async () => {
    expect(await warnings("cisco-ios-cli", LIST, "ip wccp 61 redirect PEERS")).toEqual([
      'the list of what uses ip access-list standard PEERS may be incomplete: "ip wccp 61 redirect PEERS" may refer to it',
    ]);
  });

  test.for([
    ["a description", "cisco-ios-cli", LIST, "interface GigabitEthernet1\n description filtered by list PEERS"],
    ["a keyword", "cisco-ios-cli", "route-map redirect permit 10", "ip wccp 61 redirect 10"],
    [
      "another entry of a map",
      "cisco-ios-cli",
      "route-map OUT permit 10",
      "route-map OUT permit 20\nfoo route-map OUT",
    ],
    ["a negated line", "arista-eos-cli", "vrf instance RED", "no ip routing vrf RED"],
    ["the other lines of a peer", "cisco-nxos-cli", "neighbor CORE password 7 0123", "neighbor CORE bfd"],
    ["a namesake", "cisco-ios-cli", LIST, "route-map PEERS permit 10\nfoo route-map PEERS"],
    ["an interface that needs no block", "frr", "interface eth1\n description spare", "ip route 10.0.0.0/8 eth1"],
  ])("%s is no use", async ([, profile, deleted, kept]) => {
    expect(await warnings(profile, deleted, kept)).toEqual([]);
  });
});

test("a search unpacks only the entries that have the name", () => {
  const text = `module m { namespace m; prefix m; list port { key name; leaf name { type string; } leaf queue { type string; } } }`;
  const schema = valueOf(compileYang([{ name: "m.yang", text }], { implement: "all", features: "all" }));
  const ports = Array.from({ length: 200 }, (_, at) => ({ name: `e${at}`, queue: at === 7 ? "gold" : "plain" }));
  const tree = packed(jsonTree(schema, { "m:port": ports }));
  expect(indexNames(tree, new Set(["gold"])).get("gold")).toHaveLength(1);
  expect(openedEntries(tree.roots)).toEqual(["m:port[name='e7']"]);
});
