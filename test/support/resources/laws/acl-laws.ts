/** The laws of a resource for the kind ACL. */
import * as fc from "fast-check";
import { beforeAll, describe, expect, test } from "vitest";
import { itemsOf } from "../../../../codec/items.ts";
import type { Schema } from "../../../../model/schema.ts";
import { familyOf } from "../../../../resources/families.ts";
import { type AclSpec, aclKind } from "../../../../resources/kinds/acl.ts";
import { mapResource } from "../../../../resources/map-resource.ts";
import { treeView } from "../../../../resources/mapping/tree-view.ts";
import { duplicateEntries } from "../../../../simulator/datastore/duplicate-entries.ts";
import { runCount } from "../../seed.ts";
import type { FamilyCase } from "../family-suite.ts";
import { ResourceLab, resource } from "../lab.ts";
import { compileSet } from "../module-set.ts";
import { PACKET_EVALUATORS } from "../packets/evaluate-packet.ts";
import { isNeighborDiscovery } from "../packets/packet.ts";
import { aclHistory, passes, samplePackets } from "../packets/random-acl.ts";
import { NativeNode } from "../routes/native-node.ts";
import { NAMING } from "../samples.ts";
import { mispredictedPackets } from "./predictions.ts";

const ENTRY = /\/(?:access-list-seq-rule|term|entry|acl-entry|ace)\[[\w-]+='([^']*)'\](.*)/u;
const tcp = (destinationPort: number, more: object = {}): object => ({
  action: "permit",
  protocol: "tcp",
  destinationPort,
  ...more,
});
const acl = (entries: readonly object[], more: object = {}): object[] => [
  resource("ACL", "acl", { name: "edge", entries, ...more }),
];
const specOf = (lab: ResourceLab): AclSpec => [...lab.read("ACL").found.values()][0]?.spec as AclSpec;

/** The nodes of the entries, as `KEY/PATH` with the value. */
function entryNodes(lab: ResourceLab): Map<string, string> {
  return new Map(
    itemsOf(lab.tree()).flatMap((item) => {
      const [, key = "", rest = ""] = ENTRY.exec(item.path) ?? [];
      return key === "" || item.kind === "order" ? [] : [[key + rest, JSON.stringify("value" in item && item.value)]];
    }),
  );
}

/** `-KEY` and `+KEY` for a whole entry, `~KEY LEAF` for a change inside one. */
async function edit(lab: ResourceLab, documents: readonly object[]): Promise<string[]> {
  const before = entryNodes(lab);
  await lab.put(documents);
  const after = entryNodes(lab);
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter(
    (path) => before.get(path) !== after.get(path),
  );
  const texts = changed.map((path) => {
    const [key = "", ...steps] = path.replaceAll(/\[.*?\]/gu, "").split("/");
    return !after.has(key) ? `-${key}` : before.has(key) ? `~${key} ${steps.at(-1)}` : `+${key}`;
  });
  return [...new Set(texts)].sort();
}

export function aclLaws(set: FamilyCase): void {
  const { family, title } = set;
  const port = `${NAMING[family].port}1`;
  const attach = [{ interface: port, direction: "in" }];
  const hasNames = family === "junos" || family === "ietf";
  const hasTypes = set.lacks?.includes("ACL.neighborDiscovery") !== true;
  // The features that the tests give SR Linux's own modules disable output filters and counters of entries.
  const isFeatureless = /^srlinux-\d/u.test(title);
  // These modules lack `log`, and NX-OS lacks port ranges too.
  const isLimited = set.adapted?.["inbound"] !== undefined;

  describe("ACL", () => {
    let base: ResourceLab;
    let schema: Schema;
    beforeAll(async () => {
      schema = await compileSet(set);
      base = new ResourceLab(schema);
      await base.put([
        resource("Interface", "port", { name: port, ipv4: ["10.0.0.1/24"], ipv6: ["2001:db8:f::1/64"] }),
      ]);
      base.forgetServices();
    });

    async function labWith(origin: string, documents: readonly object[]): Promise<ResourceLab> {
      const lab = base.fork();
      await lab.put(documents);
      if (origin === "created") return lab;
      lab.forgetServices();
      expect(await edit(lab, documents)).toEqual([]);
      return lab;
    }

    describe.each(["created", "adopted"])("%s", (origin) => {
      test("case 311: an edit touches only its own entry", async () => {
        const lab = await labWith(origin, acl([1001, 1002, 1003, 1004].map((each) => tcp(each))));
        const ports = (...numbers: number[]): Promise<string[]> => edit(lab, acl(numbers.map((each) => tcp(each))));
        expect(await ports(1002, 1003, 1004)).toEqual(["-10"]);
        expect(await ports(1002, 1009, 1003, 1004)).toEqual(["+25"]);
        expect(await ports(1002, 1009, 1008, 1004)).toEqual([expect.stringMatching(/^~30 (?:dst-eq|value|.*port)$/u)]);
        expect(lab.warnings).toEqual([]);
        expect(await ports(1004, 1002, 1009, 1008)).toEqual(hasNames ? [] : ["+10", "-40"]);
        expect(lab.warnings).toEqual(hasNames ? [] : [expect.stringContaining("renumbered (40 to 10)")]);
        expect(specOf(lab).entries.map((each) => each.destinationPort)).toEqual([1004, 1002, 1009, 1008]);
        expect(await ports(1004, 1002, 1009, 1008)).toEqual([]);
        lab.remove("acl");
        expect(lab.text()).toBe(base.text());
      });

      test("an entry without a number goes between those that have one", async () => {
        const [first, last] = [tcp(1001, { sequence: 4 }), tcp(1002, { sequence: 8 })];
        const lab = await labWith(origin, acl([first, last]));
        expect(await edit(lab, acl([first, tcp(1003), last]))).toEqual(["+6"]);
      });

      if (!isFeatureless)
        test("an attachment leaves with its item, and with the service", async () => {
          const out = { interface: port, direction: "out" };
          const lab = await labWith(origin, acl([tcp(22)], { attach: [...attach, out] }));
          await lab.put(acl([tcp(22)], { attach: [out] }));
          expect(specOf(lab).attach).toEqual([out]);
          await lab.put(acl([tcp(22)], { name: "other", attach: [out] }));
          expect(specOf(lab)).toMatchObject({ name: "other", attach: [out] });
          expect(lab.text()).not.toContain("edge");
          lab.remove("acl");
          expect(lab.text()).not.toContain("other");
        });

      if (!hasNames && title !== "nxos-10.5")
        test("a description changes and leaves with the document, and one that no document gave stays", async () => {
          const lab = await labWith(origin, acl([tcp(80, { description: "change 1234" })]));
          expect(await edit(lab, acl([tcp(8080, { description: "change 1234" })]))).toHaveLength(1);
          const other = lab.fork();
          await lab.put(acl([tcp(8080)]));
          expect(lab.text()).not.toContain("change 1234");
          other.forgetServices();
          await other.put(acl([tcp(443)]));
          expect(specOf(other).entries).toMatchObject([{ destinationPort: 443, description: "change 1234" }]);
        });
    });

    test("case 351: entries keep their names where the model has names", async () => {
      const [web, ntp, dns] = [tcp(80, { name: "web" }), tcp(123, { name: "time of day" }), tcp(53, { name: "dns" })];
      const lab = await labWith("adopted", acl([web, ntp, dns]));
      expect(specOf(lab).entries.map(({ name }) => name)).toEqual(
        hasNames ? ["web", "time of day", "dns"] : [undefined, undefined, undefined],
      );
      expect(await edit(lab, acl([ntp, dns]))).toEqual([hasNames ? "-web" : "-10"]);
      expect(await edit(lab, acl([tcp(123), tcp(53)]))).toEqual([]);
    });

    test("an edit behind an entry that matches everything warns once", async () => {
      const entries = [tcp(22), { sequence: 20, action: "deny" }];
      const lab = await labWith("adopted", acl(entries, { otherwise: "deny" }));
      const edited = acl([...entries, tcp(80)], { otherwise: "permit" });
      await lab.put(edited);
      expect(lab.warnings.join()).toMatch(/entry 20 matches everything, so the entries.*otherwise has no effect/u);
      await lab.put(edited);
      expect(lab.warnings).toEqual([]);
    });

    if (family === "iosxe")
      test("a replaced remark is named, and a common ACL leaves attach unread", async () => {
        const lab = await labWith("created", acl([tcp(22)]));
        await lab.configure({
          "/native/ip/access-list/extended[name='edge']/access-list-seq-rule[sequence='20']/remark": "servers",
          "/native/interface/GigabitEthernet[name='9']/ip/access-group/in/common-acl/common": "edge",
        });
        expect([...lab.read("ACL").found.values()][0]?.unreadFields).toHaveProperty("attach");
        await lab.put(acl([tcp(22), tcp(80, { sequence: 20 })]));
        expect(lab.warnings).toEqual([expect.stringContaining("entry 20 replaces the remark")]);
      });

    test("an ICMP type is written and read, or refused with its entry", async () => {
      const icmp = (icmpType: unknown, icmpCode?: number): object => ({
        action: "permit",
        protocol: "icmp",
        icmpType,
        icmpCode,
      });
      const documents = acl([tcp(22), icmp("echo-request"), icmp(3, 4), icmp(8, 0)]);
      if (hasTypes)
        expect(specOf(await labWith("adopted", documents)).entries.slice(1)).toMatchObject([
          { icmpType: 8 },
          { icmpType: 3, icmpCode: 4 },
          { icmpType: 8, icmpCode: 0 },
        ]);
      else
        expect(await base.fork().refusals(documents)).toMatchObject([
          { message: expect.stringContaining("entry 20") as string, places: [{}, { path: "spec.entries.1" }] },
        ]);
    });

    test("case 312: a new IPv6 ACL permits neighbor discovery, and an existing one warns instead", async () => {
      const web = (more: object = {}): object[] => acl([tcp(443)], { version: "ipv6", attach, ...more });
      const warning = [expect.stringContaining("does not permit IPv6 neighbor discovery")];
      const fresh = await labWith("created", web());
      expect([specOf(fresh).neighborDiscovery, fresh.warnings]).toEqual(hasTypes ? [true, []] : [undefined, warning]);
      expect(await edit(fresh, web())).toEqual([]);
      fresh.forgetServices();
      expect(await edit(fresh, web())).toEqual([]);

      const lab = await labWith("adopted", web({ attach: undefined }));
      expect([await edit(lab, web()), lab.warnings]).toEqual([[], warning]);
      if (hasTypes)
        expect(await edit(lab, web({ neighborDiscovery: true }))).toEqual([
          expect.stringMatching(/^\+/u),
          expect.stringMatching(/^\+/u),
        ]);
      await lab.put(web({ neighborDiscovery: false }));
      expect([specOf(lab).neighborDiscovery, lab.warnings]).toEqual([undefined, []]);
    });

    if (hasTypes)
      test("case 312: an attached IPv6 ACL that an earlier release created is not changed", async () => {
        const spec = aclKind.schema.parse({ name: "edge", version: "ipv6", entries: [tcp(443)], attach });
        const lab = await labWith("adopted", acl(spec.entries, { version: "ipv6" }));
        await lab.put(acl(spec.entries, spec));
        const edit = {
          previous: spec,
          present: [...lab.read("ACL").found.values()][0],
          existing: undefined,
          dropped: new Map(),
        };
        const { items, warnings } = mapResource(
          { kind: "ACL", spec, providerConfig: {} },
          familyOf([...schema.roots.values()])!,
          { schema, desired: treeView(lab.tree()) },
          edit,
        );
        expect(items.filter(({ text }) => /icmp|msg-type/u.test(text))).toEqual([]);
        expect(warnings.map(({ message }) => message).join()).toContain("set neighborDiscovery: true");
      });

    const counted = {
      junos: {
        at: "/configuration/firewall/family/inet/filter[name='edge']/term[name='10']",
        leafs: { "from/protocol[.='6']": undefined, "from/destination-port[.='ssh']": undefined, "then/count": "hits" },
        kept: /destination-port ssh[^]*protocol 6[^]*count hits/u,
      },
      srlinux: {
        at: "/srl_nokia-acl:acl/acl-filter[name='edge'][type='ipv4']/entry[sequence-id='10']",
        leafs: {
          "match/ipv4/protocol": 6,
          "match/transport/destination-port/value": "ssh",
          "action/accept": undefined,
          "action/collect-stats": true,
        },
        kept: /collect-stats true[^]*protocol 6[^]*value ssh/u,
      },
      iosxe: {
        at: "/native/ip/access-list/extended[name='edge']/access-list-seq-rule[sequence='10']",
        leafs: {
          "ace-rule/action": "permit",
          "ace-rule/protocol": 6,
          "ace-rule/any": undefined,
          "ace-rule/dst-any": undefined,
          "ace-rule/dst-eq": 22,
          remark: "hits",
        },
        kept: /dst-eq 22[^]*protocol 6[^]*remark hits/u,
      },
    }[family as string];
    if (counted !== undefined && !isFeatureless)
      test("case 326: an edited or renumbered entry keeps its spelling, counter and remark", async () => {
        const lab = base.fork();
        await lab.configure(
          Object.fromEntries(Object.entries(counted.leafs).map(([leaf, value]) => [`${counted.at}/${leaf}`, value])),
        );
        expect(await edit(lab, acl([tcp(22)]))).toEqual([]);
        for (const more of [{ source: "192.0.2.0/24" }, { source: "192.0.2.0/24", sequence: 15 }, { sequence: 15 }]) {
          await lab.put(acl([tcp(22, more)]));
          expect(lab.text()).toMatch(counted.kept);
          expect(lab.warnings.join()).not.toContain("deletes");
        }
        lab.remove("acl");
        expect(lab.text()).toBe(base.text());
      });

    if (family === "iosxe")
      test("case 311: equal entries are refused, also in passing", async () => {
        const lab = await labWith("created", acl([tcp(1), tcp(2), tcp(3)]));
        const messages = async (...entries: object[]): Promise<string> =>
          (await lab.refusals(acl(entries))).map(({ message }) => message).join();
        expect(await messages(tcp(1), tcp(2), tcp(1))).toContain("equals entry 10");
        expect(await messages(tcp(2, { sequence: 10 }), tcp(3, { sequence: 20 }))).toContain(
          "would equal the present entry 20",
        );
        await lab.put(acl([{ action: "deny", protocol: "udp" }]));
        expect(lab.warnings).toEqual([expect.stringContaining("an empty ACL permits everything")]);
      });

    const others = {
      junos: {
        "/configuration/firewall/family/ethernet-switching/filter[name='l2']": "l2 (ethernet-switching)",
        "/configuration/groups[name='g']/firewall/family/inet/filter[name='common']/term[name='t']/then/accept":
          "common",
      },
      iosxe: { "/native/ip/access-list/role-based[name='sgt']": "sgt (role-based)" },
      srlinux:
        title === "srlinux-23.3"
          ? {
              "/srl_nokia-acl:acl/cpm-filter/ipv4-filter/entry[sequence-id='1']/action/drop":
                "cpm-filter (ipv4-filter)",
            }
          : { "/srl_nokia-acl:acl/acl-filter[name='l2'][type='mac']": "l2 (mac)" },
    }[family as string];
    if (others !== undefined)
      test("case 348: a filter that the kind does not cover is listed as unread", async () => {
        const lab = base.fork();
        const paths = [...Object.keys(others), ...(family === "junos" ? ["/configuration/apply-groups[.='g']"] : [])];
        await lab.configure(Object.fromEntries(paths.map((path) => [path, undefined])));
        expect(
          lab
            .read("ACL")
            .unread.map(({ name }) => name)
            .sort(),
        ).toEqual(Object.values(others).sort());
      });

    const evaluators = isLimited ? undefined : PACKET_EVALUATORS[family];
    if (evaluators === undefined) return;
    describe.each(["ipv4", "ipv6"] as const)("%s packets", async (version) => {
      const packets = samplePackets(version);
      const histories = await fc.sample(aclHistory(version, hasTypes, 6), { numRuns: runCount(2, 100) });
      test.each([...histories.keys()])("generated ACL %i passes them as written, also after edits", async (index) => {
        const lab = base.fork();
        for (const [step, wanted] of histories[index].entries()) {
          const [documents, before] = [acl(wanted.entries, { ...wanted, attach }), lab.tree()];
          await lab.put(documents);
          const [root, isWarned] = [NativeNode.of(lab.tree()), lab.warnings.join().includes("neighbor discovery")];
          const wrong = packets
            .filter((packet) => !isWarned || !isNeighborDiscovery(packet))
            .filter((packet) =>
              evaluators.some((each) => each(root, { port, direction: "in" }, packet) !== passes(wanted, packet)),
            );
          expect(wrong.slice(0, 3), `${JSON.stringify(wanted)}\n${lab.text()}`).toEqual([]);
          const mispredicted = mispredictedPackets(
            before,
            lab.tree(),
            evaluators[0],
            { port, direction: "in" },
            packets,
          );
          expect(mispredicted.slice(0, 3), lab.text()).toEqual([]);
          expect(duplicateEntries(before, lab.tree())).toEqual([]);
          if (step === 0 && index % 2 === 1) lab.forgetServices();
          if (step % 3 === 0) expect(await edit(lab, documents)).toEqual([]);
        }
      });
    });
  });
}
