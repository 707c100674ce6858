/** Law 6: plans and impact analysis find the same users of a named object, on every model family. */
import { beforeAll, describe, expect, test } from "vitest";
import { loadProfile } from "../../../../client/cli/offline/profile-file.ts";
import { formatInstancePath } from "../../../../model/path.ts";
import type { Schema } from "../../../../model/schema.ts";
import type { DataTree } from "../../../../model/tree.ts";
import { applyOperations } from "../../../../plan/compare/apply-operations.ts";
import { compare } from "../../../../plan/compare/compare.ts";
import type { DeviceProfile } from "../../../../plan/device/device-profile.ts";
import { standardProfile } from "../../../../plan/device/profile/standard-profile.ts";
import { operationPath } from "../../../../plan/operation.ts";
import { orderOperations } from "../../../../plan/order/order.ts";
import { softTargets } from "../../../../plan/order/soft-targets.ts";
import { pathWords } from "../../../../plan/review/path-words.ts";
import { changeTarget } from "../../../../plan/target.ts";
import { subjectKey } from "../../../../resources/read-resources.ts";
import { ownerLookup, servicesAfter } from "../../../../server/delivery/plans/planning/missing-owners.ts";
import { findImpact } from "../../../../analysis/impact/find-impact.ts";
import { familyFor } from "../../../../services/resources/device-family.ts";
import { changeReader } from "../../../../services/resources/read-change.ts";
import type { FamilyCase } from "../family-suite.ts";
import { ResourceLab, resource } from "../lab.ts";
import { compileSet } from "../module-set.ts";
import { NAMING } from "../samples.ts";

type Document = readonly [kind: string, service: string, spec: Readonly<Record<string, unknown>>];

const GENERIC = standardProfile("netconf");

export function referenceLaws(set: FamilyCase): void {
  const { family, lacks = [] } = set;
  const { port, lag, loopback, svi } = NAMING[family];
  const [p1, p2, p3] = [`${port}1`, `${port}2`, `${port}3`];
  let schema: Schema;
  beforeAll(async () => {
    schema = await compileSet(set);
  });

  async function labWith(documents: readonly Document[]): Promise<ResourceLab> {
    const lab = new ResourceLab(schema);
    await lab.put(documents.map(([kind, service, spec]) => resource(kind, service, spec)));
    return lab;
  }

  /** What a plan and an impact analysis say about the deletion of a node. */
  async function without(lab: ResourceLab, path: string, profile: DeviceProfile = GENERIC) {
    const [before, owners] = [lab.tree(), servicesAfter(lab.desired, { putLinks: [], removeLinks: [] })];
    const after = changeTarget(before, { put: [], remove: [path] });
    const { effects } = changeReader(profile, owners && ownerLookup(owners))(before, after);
    const messages = effects.flatMap(({ message, filter }) => (filter === undefined ? message : []));
    const { softReferences } = profile.quirks;
    // Without links, so that only references lead to a user.
    const device = {
      desired: { ...lab.desired, links: [] },
      schema,
      family: familyFor(schema, profile),
      softReferences,
    };
    const source = { device: () => Promise.resolve(device), targets: () => [], pause: () => Promise.resolve() };
    const { steps, notEvaluated } = await findImpact(source, { device: "r1", path });
    return {
      users: messages.flatMap((each) => /still used by (.*)/u.exec(each)?.[1] ?? []).join(", "),
      planUnknown: messages.filter((each) => each.includes("may be incomplete")),
      steps: steps.map((step) => step.path),
      unknown: notEvaluated.map(({ message }) => message),
    };
  }

  const pathOf = (lab: ResourceLab, kind: string, name: string): string =>
    formatInstancePath(lab.read(kind).found.get(subjectKey(kind, { name }))!.nodes[0].path);

  const vlan = (id: number): Document => ["VLAN", `vlan-${String(id)}`, { id }];
  const access = (service: string, name: string, id: number): Document => [
    "Interface",
    service,
    { name, switchport: { mode: "access", vlan: id } },
  ];
  const routed: Document = ["Interface", "link", { name: p1, ipv4: ["192.0.2.2/24"] }];
  const local: Document = ["Interface", "local", { name: loopback, ipv4: ["10.0.0.1/32"] }];
  const bgp: Document = ["BGP", "bgp", { asn: 65001, routerId: "10.0.0.1" }];
  const peer = (service: string, address: string, more: object): Document => [
    "BGPPeer",
    service,
    { address, peerAs: 65002, ...more },
  ];
  const list: Document = ["PrefixList", "list", { name: "own", entries: [{ prefix: "10.0.0.0/8" }] }];
  const policy = (service: string, name: string, match?: object): Document => [
    "RoutingPolicy",
    service,
    { name, statements: [{ name: "10", match, action: "accept" }] },
  ];
  const acl = (service: string, name: string, on: string): Document => [
    "ACL",
    service,
    { name, entries: [{ action: "permit" }], attach: [{ interface: on, direction: "in" }] },
  ];
  const hop = { address: "192.0.2.1", interface: p1 };

  /** The deleted object, a name in the path of each user, and the configuration. Services named `user*` use it. */
  const rows: [title: string, object: [string, string], named: string[], needs: string[], documents: Document[]][] = [
    [
      "case 373: the ports of a VLAN",
      ["VLAN", "10"],
      [p1, p2],
      ["VLAN"],
      [
        ...[9, 10, 11, 100].map(vlan),
        // On SR Linux the VLAN's entry has all that makes a port its access port.
        access(family === "srlinux" ? "access" : "user-access", p1, 10),
        ["Interface", "user-trunk", { name: p2, switchport: { mode: "trunk", vlans: ["9-11"] } }],
        access("other", p3, 100),
      ],
    ],
    [
      "the members of a LAG",
      ["Interface", lag],
      [p1, p2],
      ["LAG"],
      [
        ["LAG", "user", { name: lag, members: [p1, p2] }],
        ["Interface", "other", { name: p3, description: lag }],
      ],
    ],
    [
      "case 349: the port of an ACL",
      ["ACL", "guard"],
      [p1],
      [],
      [routed, local, acl("user", "guard", p1), acl("other", "second", loopback)],
    ],
    [
      "case 349: the peers of a policy",
      ["RoutingPolicy", "edge"],
      ["192.0.2.1"],
      ["BGPPeer"],
      [
        bgp,
        policy("edge", "edge"),
        peer("user", "192.0.2.1", { importPolicy: "edge" }),
        peer("other", "192.0.2.9", { description: "edge" }),
      ],
    ],
    [
      "the policies of a prefix list",
      ["PrefixList", "own"],
      ["edge"],
      ["PrefixList"],
      [list, policy("user", "edge", { prefixList: "own" }), policy("other", "own")],
    ],
    [
      "the source of a session",
      ["Interface", loopback],
      ["192.0.2.1"],
      ["BGPPeer", "BGPPeer.localAddress"],
      [local, bgp, peer("user", "192.0.2.1", { localAddress: "10.0.0.1" }), peer("other", "192.0.2.9", {})],
    ],
    [
      "the VRF of a server",
      ["VRF", "red"],
      ["ntp"],
      ["VRF", "NTP", "NTP.vrf"],
      [
        ["VRF", "red", { name: "red" }],
        ["NTP", "user", { servers: [{ address: "192.0.2.7" }], vrf: "red" }],
      ],
    ],
    [
      "the interface of a next hop",
      ["Interface", p1],
      ["10.9.0.0"],
      ["StaticRoute.nextHops.interface"],
      [routed, ["StaticRoute", "user", { prefix: "10.9.0.0/16", nextHops: [hop] }]],
    ],
  ];
  const isLacking = (need: string): boolean =>
    (family === "srlinux" && need === "StaticRoute.nextHops.interface") ||
    lacks.includes(need) ||
    (family === "ietf" && /^(?:VLAN|VRF|LAG|BGPPeer)$/u.test(need));
  /** IOS-XE has the type of an interface in the name of its list. */
  const squeezed = (path: string): string => pathWords(path).replaceAll(" ", "");

  describe("references", () => {
    test.each(rows.filter(([, , , needs]) => !needs.some(isLacking)))("%s", async (_, object, named, __, documents) => {
      const lab = await labWith(documents);
      if (object[0] === "VLAN") {
        lab.forgetServices();
        await lab.put(documents.map(([kind, service, spec]) => resource(kind, service, spec)));
      }
      const { users, steps } = await without(lab, pathOf(lab, ...object));
      for (const [, service] of documents)
        if (service.startsWith("user")) expect.soft(users).toContain(`service ${service})`);
      expect.soft(users).not.toContain("other");
      for (const name of named) expect.soft(steps.map(squeezed).join(" ")).toContain(name);
      const related = [...named, ...(object[0] === "Interface" ? [object[1]] : [])];
      expect.soft(steps.filter((path) => !related.some((name) => squeezed(path).includes(name)))).toEqual([]);
    });

    if (isLacking("VLAN")) return;

    test("the routed interface of a VLAN and the port of a VRF", async () => {
      const lab = await labWith([
        vlan(10),
        ["VRF", "red", { name: "red" }],
        ["Interface", "svi", { name: svi, ipv4: ["10.4.0.1/24"] }],
        ["Interface", "tenant", { name: p1, vrf: "red", ipv4: ["10.5.0.1/24"] }],
        ["Interface", "tagged", { name: `${p2}.10`, ipv4: ["10.6.0.1/24"] }],
      ]);
      const users = async (kind: string, name: string) => [
        ...new Set((await without(lab, pathOf(lab, kind, name))).steps.map(squeezed)),
      ];
      expect(await users("VLAN", "10")).toEqual([expect.stringMatching(/Vlan10|irb/u)]);
      expect(await users("VRF", "red")).toEqual([expect.stringContaining(p1)]);
    });

    test("a VLAN is created before a port joins it, and deleted after the port left", async () => {
      const trees: DataTree[] = [];
      for (const id of [10, 20]) trees.push((await labWith([vlan(id), access("port", p1, id)])).tree());
      const [observed, wanted] = trees as [DataTree, DataTree];
      const { operations } = compare(wanted, observed, { defaultsMode: "explicit" });
      const meaning = changeReader(GENERIC)(observed, applyOperations(observed, operations));
      expect(meaning.effects.filter(({ message }) => message.includes("still used"))).toEqual([]);
      const ordered = orderOperations(schema, operations, { observed, dependencies: meaning.dependencies() });
      expect(ordered.findings).toEqual([]);
      const steps = ordered.operations.map(
        (each) => `${each.op} ${squeezed(operationPath(each)).includes(p1) ? "port" : "vlan"}`,
      );
      const at = (step: RegExp): number[] => steps.flatMap((each, index) => (step.test(each) ? index : []));
      // On SR Linux a port joins a VLAN in the VLAN's own entry.
      if (family === "srlinux") return;
      expect(Math.min(...at(/(?:create|replace) port/u))).toBeGreaterThan(steps.indexOf("create vlan"));
      expect(Math.max(...at(/(?:delete|replace) port/u))).toBeLessThan(steps.indexOf("delete vlan"));
    });

    test("the answer is incomplete if neither the modules nor the profile declare references", async () => {
      const lab = await labWith([routed, policy("edge", "edge")]);
      const { unknown, planUnknown } = await without(lab, pathOf(lab, "RoutingPolicy", "edge"));
      const hasLeafrefs = family === "srlinux" || family === "openconfig";
      expect(unknown).toEqual(
        hasLeafrefs ? [] : [expect.stringMatching(/routing policy edge may be incomplete: neither/u)],
      );
      expect(planUnknown).toEqual(unknown);
    });

    async function expectUser(profile: DeviceProfile, lab: ResourceLab, path: string, user: RegExp): Promise<void> {
      const { users, steps, unknown } = await without(lab, path, profile);
      expect.soft(users, path).toMatch(user);
      expect.soft(steps.map(pathWords), path).toContainEqual(expect.stringMatching(user));
      expect.soft(unknown, path).toEqual([]);
    }

    if (family === "junos")
      test("case 349: uses that no kind reads", async () => {
        const profile = await loadProfile("juniper-junos");
        const options = "/configuration/policy-options";
        const lab = new ResourceLab(schema);
        await lab.configure({
          [`${options}/policy-statement[name=martians]/then/reject`]: undefined,
          [`${options}/prefix-list[name=noc]/prefix-list-item[name=10.0.0.0/8]`]: undefined,
          [`${options}/community[name=martians]`]: undefined,
          [`${options}/policy-statement[name=tagged]/term[name=a]/then/community[choice-ident=add][choice-value=''][community-name=martians]`]:
            undefined,
          [`${options}/policy-statement[name=either]/then/accept`]: undefined,
          "/configuration/protocols/bgp/group[name=core]/export": ["(tagged || either)"],
          "/configuration/protocols/bgp/group[name=transit]/import": ["martians"],
          "/configuration/firewall/family/inet/filter[name=edge]/term[name=ssh]/from/source-prefix-list[name=noc]":
            undefined,
        });
        const at = (end: string): string => [...lab.desired.items.keys()].find((path) => path.endsWith(end))!;
        await expectUser(
          profile,
          lab,
          at("policy-statement[name='martians']"),
          /^configuration protocols bgp group transit[^,]*$/u,
        );
        await expectUser(profile, lab, at("policy-statement[name='either']"), /bgp group core/u);
        await expectUser(profile, lab, at("/prefix-list[name='noc']"), /ACL edge|filter edge term ssh/u);
        await expectUser(profile, lab, at("community[name='martians']"), /^[^,]*policy(?:-statement)? tagged[^,]*$/u);
      });

    if (family !== "iosxe") return;

    test("case 349: uses that no kind reads", async () => {
      const profile = await loadProfile("cisco-iosxe");
      const lab = await labWith([list, bgp]);
      const process = "/native/router/bgp[id=65001]";
      const neighbor = `${process}/address-family/no-vrf/ipv4[af-name=unicast]/ipv4-unicast/neighbor[id=192.0.2.1]`;
      await lab.configure({
        [`${process}/peer-group/neighbor[id=core]/remote-as`]: 65002,
        [`${process}/neighbor[id=192.0.2.1]/peer-group/peer-group-name`]: "core",
        [`${neighbor}/prefix-list[inout=in]/prefix-list-name`]: "own",
      });
      const group = [...lab.desired.items.keys()].find((path) => path.endsWith("neighbor[id='core']"))!;
      await expectUser(profile, lab, pathOf(lab, "PrefixList", "own"), /neighbor 192\.0\.2\.1 prefix-list/u);
      await expectUser(profile, lab, group, /neighbor 192\.0\.2\.1/u);
    });

    test("a port whose mode is not read is named", async () => {
      const lab = await labWith([vlan(10), vlan(20)]);
      await lab.configure({ "/native/interface/GigabitEthernet[name=1]/switchport/access/vlan/vlan": 10 });
      const profile = await loadProfile("cisco-iosxe");
      expect((await without(lab, pathOf(lab, "VLAN", "10"), profile)).users).toContain("GigabitEthernet");
      const { users, unknown, planUnknown } = await without(lab, pathOf(lab, "VLAN", "20"), profile);
      expect([users, planUnknown]).toEqual(["", unknown]);
      expect(unknown).toEqual([expect.stringMatching(/VLAN 20 may be incomplete: .*GigabitEthernet1 was not read/u)]);
    });
  });

  if (/^(?:junos-24|iosxe-17)/u.test(set.title))
    test("each of the profile's references matches leafs of the vendor's modules", async () => {
      const { softReferences } = (await loadProfile(family === "iosxe" ? "cisco-iosxe" : "juniper-junos")).quirks;
      // The sets lack the modules for key chains and QoS.
      const checked = softReferences.filter(({ to }) => !/^\/(?:configuration\/security|native\/policy)\//u.test(to));
      expect(checked.filter((each) => softTargets(schema, [each]).size === 0)).toEqual([]);
    });
}
