/** Edits of Interface, LAG, VLAN and VRF resources on configuration that existed before them. */
import { beforeAll, describe, expect, test } from "vitest";
import type { Schema } from "../../../../model/schema.ts";
import type { InterfaceSpec } from "../../../../resources/kinds/interface.ts";
import { vlanRanges } from "../../../../resources/kinds/notation.ts";
import { waitingConditions } from "../../../../services/resources/conditions.ts";
import type { FamilyCase } from "../family-suite.ts";
import { ResourceLab, resource } from "../lab.ts";
import { compileSet } from "../module-set.ts";
import { NAMING } from "../samples.ts";

type Exclusive = boolean | undefined;

const MODES: readonly Exclusive[] = [undefined, true, false];

export function portLaws(set: FamilyCase): void {
  const { family } = set;
  const { port, lag } = NAMING[family];
  const [p1, p2, p3] = [`${port}1`, `${port}2`, `${port}3`];
  const hasVlans = set.lacks?.includes("VLAN") !== true;
  let schema: Schema;
  let base: ResourceLab;

  const document = (spec: object, exclusive?: Exclusive, name = "port"): object =>
    resource("Interface", name, { name: p1, ...spec }, { exclusive });
  const trunk = (vlans: unknown, exclusive?: Exclusive, more: object = {}): object =>
    document({ switchport: { mode: "trunk", vlans, ...more } }, exclusive);
  const bundle = (members: string[], exclusive?: Exclusive): object =>
    resource("LAG", "lag", { name: lag, members }, { exclusive });
  const lagTrunk = (vlans: number[]): object =>
    document({ name: lag, switchport: { mode: "trunk", vlans } }, undefined, "lag-port");

  const specs = <Spec>(lab: ResourceLab, kind: string): Spec[] =>
    [...lab.read(kind).found.values()].map(({ spec }) => spec as Spec);
  const read = (lab: ResourceLab, name = p1): InterfaceSpec | undefined =>
    specs<InterfaceSpec>(lab, "Interface").find((each) => each.name === name);
  const vlansOf = (lab: ResourceLab, name = p1): string | undefined => {
    const switchport = read(lab, name)?.switchport;
    const vlans = switchport?.mode === "trunk" ? switchport.vlans : undefined;
    return Array.isArray(vlans) ? vlanRanges(vlans) : vlans;
  };
  const membersOf = (lab: ResourceLab): unknown => specs<{ members: unknown }>(lab, "LAG")[0]?.members;
  const refusal = async (lab: ResourceLab, ...documents: object[]): Promise<string> =>
    (await lab.refusals(documents)).map(({ message }) => message).join("\n");

  /** Returns the warnings, and checks that a second put changes nothing. */
  async function put(lab: ResourceLab, ...documents: object[]): Promise<string> {
    expect((await lab.put(documents)).flatMap(waitingConditions)).toEqual([]);
    const [text, warnings] = [lab.text(), lab.warnings.join("\n")];
    await lab.put(documents);
    expect(lab.text(), "after a second put").toBe(text);
    return warnings;
  }

  async function imported(...documents: object[]): Promise<ResourceLab> {
    const lab = base.fork();
    if (documents.length > 0) await lab.put(documents);
    lab.forgetServices();
    return lab;
  }

  async function adopted(...documents: object[]): Promise<ResourceLab> {
    const lab = await imported(...documents);
    const text = lab.text();
    await lab.put(documents);
    expect(lab.text(), "after adoption").toBe(text);
    return lab;
  }

  describe("ports", () => {
    beforeAll(async () => {
      schema = await compileSet(set);
      base = new ResourceLab(schema);
      if (hasVlans) await base.put([10, 20, 30].map((id) => resource("VLAN", `vlan${id}`, { id })));
    });

    const [a, b, c] = ["10.5.0.1/24", "10.6.0.1/24", "10.1.0.1/24"];

    test.each(MODES)("case 345: an address leaves with its item (exclusive: %s)", async (exclusive) => {
      const all = { ipv4: [a, b], ipv6: ["2001:db8::1/64", "2001:db8:1::1/64"] };
      for (const index of [0, 1]) {
        const lab = await adopted(document(all, exclusive));
        const rest = { ipv4: [all.ipv4[index]], ipv6: [all.ipv6[index]] };
        await put(lab, document(rest, exclusive));
        expect(read(lab)).toMatchObject(rest);
      }
    });

    test("exclusive: false adds an address beside the primary one, and takes only that away", async () => {
      const lab = await imported(document({ ipv4: [a] }));
      const before = lab.text();
      await put(lab, document({ ipv4: [c] }, false));
      const hasPrimary = family !== "ietf" && (family !== "openconfig" || lab.text().includes("SECONDARY"));
      expect(hasPrimary ? read(lab)?.ipv4 : read(lab)?.ipv4.sort().reverse()).toEqual([a, c]);
      lab.remove("port");
      expect(lab.text()).toBe(before);
    });

    if (family === "ietf") return;

    if (family === "openconfig")
      test("an address that made way for a new primary one stays secondary until the service ends", async () => {
        const lab = await imported(document({ ipv4: [a] }));
        const before = lab.text();
        await put(lab, document({ ipv4: [b] }));
        lab.remove("port");
        expect(lab.text()).toBe(before);
      });

    test.each(MODES)("case 345: a member leaves with its item (exclusive: %s)", async (exclusive) => {
      const lab = await adopted(bundle([p1, p2], exclusive));
      await put(lab, bundle([p2, p3], exclusive));
      expect(membersOf(lab)).toEqual([p2, p3]);
    });

    test("exclusive replaces or adds members", async () => {
      const lab = await imported(bundle([p1]));
      const before = lab.text();
      await put(lab, bundle([p2], false));
      expect(membersOf(lab)).toEqual([p1, p2]);
      lab.remove("lag");
      expect(lab.text()).toBe(before);
      await put(lab, bundle([p2], true));
      expect(membersOf(lab)).toEqual([p2]);
    });

    test("an adopted interface moves to another VRF, and leaves it with the field", async () => {
      const vrfs = ["red", "blue"].map((name) => resource("VRF", name, { name }));
      const lab = await adopted(...vrfs, document({ ipv4: [a], vrf: "red" }));
      for (const vrf of ["blue", undefined]) {
        await put(lab, document({ ipv4: [a], vrf }));
        expect([read(lab)?.vrf, read(lab)?.ipv4]).toEqual([vrf, [a]]);
      }
    });

    test("case 320: a port with addresses does not become a member unannounced", async () => {
      const lab = await imported(document({ ipv4: [a] }));
      const said = (await refusal(lab, bundle([p1]))) || (await put(lab, bundle([p1])));
      expect(said).toContain(p1);
    });

    test("case 320: a member gets no address unannounced, unless it leaves in the same put", async () => {
      const lab = await adopted(bundle([p1, p2]));
      const routed = document({ ipv4: [a] });
      expect((await refusal(lab, routed)) || (await put(lab.fork(), routed))).toContain(`is a member of ${lag}`);
      expect(await put(lab, bundle([p2]), routed)).toBe("");
      expect(await refusal(lab, bundle([`${p3}.5`]))).toContain("is a subinterface");
    });

    test("the first address of an exclusive list is primary, also in place of a secondary one", async () => {
      for (const ipv4 of [[b], [c, a]]) {
        const lab = await imported(document({ ipv4: [a, b] }));
        await put(lab, document({ ipv4 }, true));
        expect(read(lab)?.ipv4).toEqual(ipv4);
        expect(lab.text().split("SECONDARY").length).toBeLessThanOrEqual(ipv4.length);
      }
    });

    test("a member moves to another LAG in one put", async () => {
      const lab = await adopted(bundle([p1, p2]));
      await put(lab, bundle([p1]), resource("LAG", "other", { name: lag.replace(/\d+$/u, "7"), members: [p2] }));
      expect(specs(lab, "LAG")).toMatchObject([{ members: [p1] }, { members: [p2] }]);
    });

    if (!hasVlans) return;

    test.each(MODES)("case 345: a VLAN leaves with its item (exclusive: %s)", async (exclusive) => {
      const lab = await adopted(trunk([10, 20, 30], exclusive));
      await put(lab, trunk([10, 30], exclusive));
      expect(lab.text()).toBe((await imported(trunk([10, 30]))).text());
    });

    test("exclusive: false adds a VLAN, and takes only the listed ones away", async () => {
      const lab = await imported(trunk([10]));
      const before = lab.text();
      await put(lab, trunk([20, 30], false));
      expect(vlansOf(lab)).toBe("10,20,30");
      await put(lab, trunk([30], false));
      expect(vlansOf(lab)).toBe("10,30");
      const other = lab.fork();
      lab.remove("port");
      expect(lab.text()).toBe(before);
      await put(other, trunk(undefined, false));
      expect(other.text()).toBe(before);
    });

    test("two services add VLANs to one trunk", async () => {
      const lab = await imported(trunk([10]));
      await put(lab, trunk([20], false));
      await put(lab, document({ switchport: { mode: "trunk", vlans: [30] } }, false, "other"));
      expect(vlansOf(lab)).toBe("10,20,30");
      lab.remove("other");
      expect([vlansOf(lab), lab.status("port")]).toEqual(["10,20", "consistent"]);
    });

    test.each(MODES)("deleting the last VLAN does not open a trunk unannounced (exclusive: %s)", async (exclusive) => {
      const lab = await adopted(trunk([10], exclusive));
      const open = trunk(undefined, exclusive);
      if (exclusive !== undefined || family === "srlinux") expect(await refusal(lab, open)).toContain("all VLANs");
      else expect([await put(lab, open), vlansOf(lab)]).toEqual([expect.stringContaining("all VLANs"), "all"]);
    });

    test("the native VLAN can change, and leaves the list only if the document says exclusive", async () => {
      const lab = await adopted(trunk([10, 20], true, { nativeVlan: 10 }));
      await put(lab, trunk([10, 20], true, { nativeVlan: 20 }));
      expect(read(lab)?.switchport).toEqual({ mode: "trunk", vlans: [10, 20], nativeVlan: 20 });
      const other = lab.fork();
      expect(await put(other, trunk([10], undefined, { nativeVlan: 20 }))).toContain("VLAN 20 stays");
      const without = trunk([10], true, { nativeVlan: 20 });
      if (family === "srlinux") expect(await refusal(lab, without)).toContain("VLAN 20 stays");
      else expect([await put(lab, without), vlansOf(lab)]).toEqual(["", "10"]);
    });

    test("an adopted port changes its mode", async () => {
      const access = { mode: "access", vlan: 30 };
      const lab = await adopted(trunk([10, 20]));
      await put(lab, document({ switchport: access }));
      expect(read(lab)?.switchport).toEqual(access);
      await put(lab, trunk([20]));
      expect(vlansOf(lab)).toBe("20");
    });

    test("case 320: an access port does not become a member of a trunk unannounced", async () => {
      const access = document({ name: p2, switchport: { mode: "access", vlan: 30 } });
      const lab = await imported(bundle([p1]), lagTrunk([10, 20]), access);
      const said = (await refusal(lab, bundle([p1, p2]))) || (await put(lab, bundle([p1, p2])));
      expect(said).toMatch(family === "junos" || family === "srlinux" ? p2 : /access VLAN 30, but .* VLANs 10,20/u);
    });

    if (family !== "srlinux") {
      test.each(MODES)("case 345: a VLAN leaves all, and then a range (exclusive: %s)", async (exclusive) => {
        const lab = await adopted(trunk("all", exclusive));
        for (const vlans of ["1-19,21-4094", "1-19,21-29,31-4094"]) {
          await put(lab, trunk(vlans, exclusive));
          expect(vlansOf(lab)).toBe(vlans);
          expect(lab.text().length).toBeLessThan(2000);
        }
      });

      test("exclusive: false leaves a trunk of all VLANs open, and splits a range that has others", async () => {
        const lab = await imported(trunk("all"));
        const before = lab.text();
        await put(lab, trunk([10, 20, 30], false));
        expect(lab.text()).toBe(before);
        await put(lab, trunk([10, 30], false));
        expect(vlansOf(lab)).toBe("1-19,21-4094");
        await put(lab, trunk([10], false));
        lab.remove("port");
        expect(vlansOf(lab)).toMatch(/^(?:1-19|1-9,11-19),21-29,31-4094$/u);
      });
    }

    if (family === "iosxe") {
      const native = `/native/interface/GigabitEthernet[name='1']`;

      test("case 320: members get the settings of their port channel, and follow them", async () => {
        const lab = await imported(bundle([p1]), lagTrunk([10, 20]));
        await put(lab, bundle([p1, p2]));
        expect([vlansOf(lab), vlansOf(lab, p2)]).toEqual(["10,20", "10,20"]);
        expect(await put(lab, bundle([p1, p2, p3]), lagTrunk([10]))).toContain(`member ${p1} gets the same`);
        expect([p1, p2, p3].map((name) => vlansOf(lab, name))).toEqual(["10", "10", "10"]);
        expect(await put(lab, trunk([30]))).toContain(`bundled only if ${lag}`);
      });

      test.each([
        ["its service is removed", (lab: ResourceLab) => lab.remove("lag-port")],
        ["it leaves its document", (lab: ResourceLab) => put(lab, document({ name: lag }, undefined, "lag-port"))],
      ])("members lose the trunk of their port channel when %s", async (_how, removeTrunk) => {
        const lab = await imported(bundle([p1, p2]));
        const before = lab.text();
        await put(lab, lagTrunk([10, 20]));
        expect(vlansOf(lab, p2)).toBe("10,20");
        await removeTrunk(lab);
        expect(lab.text()).toBe(before);
      });

      test("members keep no allowed VLANs when their port channel becomes an access port", async () => {
        const access = document({ name: lag, switchport: { mode: "access", vlan: 30 } }, undefined, "lag-port");
        const lab = await imported(bundle([p1]));
        await put(lab, lagTrunk([10, 20]));
        await put(lab, access);
        expect(lab.text()).toBe((await imported(bundle([p1]), access)).text());
      });

      test("a member whose own service states the trunk keeps it, with a warning", async () => {
        const lab = await imported(bundle([p1, p2]));
        await put(lab, lagTrunk([10, 20]));
        await put(lab, trunk([10, 20]));
        expect(await put(lab, document({ name: lag }, undefined, "lag-port"))).toContain(
          `${p1} keeps switchport settings that ${lag} no longer has: service port needs them`,
        );
        expect([vlansOf(lab), vlansOf(lab, p2)]).toEqual(["10,20", undefined]);
      });

      test("case 320: a port joins if the same put gives it the settings of the port channel", async () => {
        const lab = await imported(bundle([p2]), lagTrunk([10, 20]), trunk([30]));
        await put(lab, bundle([p1, p2]), trunk([10, 20]));
        expect([membersOf(lab), vlansOf(lab)]).toEqual([[p1, p2], "10,20"]);
      });

      test("case 348: a port that may get its VLAN from a template is not read", async () => {
        const lab = await imported(document({ switchport: { mode: "access" } }));
        await lab.configure({ [`${native}/source/template/template-name[template-name='USER']`]: undefined });
        expect(lab.read("Interface").unread).toMatchObject([{ name: p1, reason: expect.stringContaining("USER") }]);
        await put(lab, document({ description: "desk", switchport: { mode: "access", vlan: 10 } }));
        expect(lab.read("Interface").unread).toHaveLength(1);
      });

      test("a new address names the HSRP address that it strands, and DHCP that it replaces", async () => {
        const lab = await imported(document({ ipv4: [a] }));
        await lab.configure({ [`${native}/standby/standby-list[group-number='1']/ip/address`]: "10.5.0.9" });
        expect(await put(lab, document({ ipv4: ["10.5.0.2/24"] }, true))).toBe("");
        expect(await put(lab, document({ ipv4: [b] }, true))).toContain(`10.5.0.9 is outside ${b}`);
        const dhcp = await imported();
        await dhcp.configure({ [`${native}/ip/address/dhcp`]: undefined });
        expect(await refusal(dhcp, bundle([p1]))).toContain("has addresses");
        expect(await refusal(dhcp, document({ ipv4: [a] }, false))).toContain("ip address dhcp");
        expect(await put(dhcp.fork(), document({ ipv4: [] }, true))).toContain("dhcp; that stays");
        expect(await put(dhcp.fork(), document({ ipv6: [] }, true))).toBe("");
        expect(await put(dhcp, document({ ipv4: [a] }))).toContain("ip address dhcp");
      });

      test("case 320: a new member with another MTU gets a warning", async () => {
        const lab = await imported(document({ name: lag, mtu: 9000 }));
        expect(await put(lab, bundle([p1]))).toContain("same MTU");
      });

      test("a primary address does not leave a secondary one behind", async () => {
        const lab = await imported(document({ ipv4: [a, b] }));
        await put(lab, document({ ipv4: [a] }));
        expect(await refusal(lab, document({}))).toContain("secondary address 10.6.0.1");
      });

      test("exclusive names an address that it deletes although the kind cannot list it", async () => {
        const lab = await imported();
        await lab.configure({ [`${native}/ipv6/address/prefix-list[prefix='2001:DB8:5::/64']/eui-64`]: undefined });
        expect(await put(lab, document({ ipv6: ["2001:db8::1/64"] }, true))).toContain("also deletes 2001:DB8:5::/64");
      });

      test("an address from DHCP and several route targets are not read as none", async () => {
        const lab = await imported(resource("VRF", "red", { name: "red", importTarget: "1:1" }));
        await lab.configure({ [`${native}/ip/address/dhcp`]: undefined });
        expect(await put(lab, resource("VRF", "red", { name: "red", importTarget: "1:2" }))).toContain("targets: 1:1");
        expect(["VRF", "Interface"].map((kind) => [...lab.read(kind).found.values()][0]?.unreadFields)).toEqual([
          { importTarget: "it has the import targets 1:1, 1:2" },
          { ipv4: "it has ip address dhcp" },
        ]);
      });
    }

    if (family === "junos") {
      const unit = `/configuration/interfaces/interface[name='${p1}']/unit[name='0']/family`;

      test("case 345: a range of VLANs is split", async () => {
        const lab = await imported();
        await lab.configure({
          [`${unit}/ethernet-switching/interface-mode`]: "trunk",
          [`${unit}/ethernet-switching/vlan/members`]: ["10-20"],
        });
        await put(lab, trunk("10-20"));
        await put(lab, trunk("10-14,16-19"));
        expect(lab.text().match(/members \S+/gu)).toEqual(["members 10-14", "members 16-19"]);
      });

      test("case 346: a changed address keeps its VRRP group", async () => {
        const lab = await imported();
        await lab.configure({ [`${unit}/inet/address[name='${a}']/vrrp-group[name='1']/priority`]: 200 });
        await put(lab, document({ ipv4: [a] }));
        await put(lab, document({ ipv4: ["10.5.0.2/24"] }));
        expect(lab.text()).toMatch(/address 10.5.0.2\/24 vrrp-group 1 priority 200/u);
        await lab.configure({
          [`${unit}/inet/address[name='10.5.0.2/24']/vrrp-group[name='1']/virtual-address`]: ["10.5.0.9"],
        });
        expect(await put(lab, document({ ipv4: [b] }, true))).toContain(`10.5.0.9 is outside ${b}`);
      });

      test.each([
        ["a member", () => bundle([p1]), true],
        ["routed", () => document({ ipv4: [a] }), false],
        ["tagged", () => document({ name: `${p1}.7` }), true],
      ])("case 320: a port that becomes %s leaves spanning tree", async (_, change, losesUnit) => {
        const lab = await imported();
        await lab.configure({
          [`${unit}/ethernet-switching`]: undefined,
          [`/configuration/protocols/rstp/interface[name='${p1}']`]: undefined,
          [`/configuration/protocols/rstp/interface[name='${p2}']`]: undefined,
          [`/configuration/protocols/lldp/interface[name='${p1}.0']`]: undefined,
        });
        expect((await put(lab, change())).includes(`protocols lldp interface ${p1}.0`)).toBe(losesUnit);
        expect(lab.text()).toContain(`rstp interface ${p2}\n`);
      });

      test("case 348: a port that a VLAN lists is not read as being without it", async () => {
        const lab = await imported(trunk([10]));
        await lab.configure({ [`/configuration/vlans/vlan[name='vlan20']/interface[name='${p1}.0']`]: undefined });
        const [found] = lab.read("Interface").found.values();
        expect(found?.unreadFields).toEqual({ switchport: "VLAN vlan20 lists it as an interface" });
      });

      test("case 320: settings that would fail the commit are named", async () => {
        const lab = await imported();
        const range = "/configuration/interfaces/interface-range[name='desks']";
        await lab.configure({
          [`${unit}/mpls`]: undefined,
          [`${unit}/inet/dhcp`]: undefined,
          [`/configuration/interfaces/interface[name='${p2}']/vlan-tagging`]: undefined,
          [`${range}/member[name='${p3}']`]: undefined,
          [`${range}/unit[name='0']/family/ethernet-switching`]: undefined,
        });
        expect(await refusal(lab, trunk([10]))).toContain("has family mpls");
        expect(await refusal(lab, bundle([p2]))).toContain("has vlan-tagging");
        expect(await refusal(lab, document({ ipv4: [a] }))).toContain("inet dhcp");
        expect(await put(lab, bundle([p3]))).toContain("interface-range desks");
      });

      test("an edit keeps the notation of a route target and of the primary address", async () => {
        const lab = await imported(document({ ipv4: [a] }));
        await lab.configure({
          "/configuration/routing-instances/instance[name='red']/vrf-target/community": "target:1:1",
        });
        const vrf = { name: "red", routeDistinguisher: "1:9", importTarget: "1:2", exportTarget: "1:2" };
        await put(lab, resource("VRF", "red", vrf), document({ ipv4: [a, b] }));
        expect(lab.text()).not.toMatch(/target:1:1|primary/u);
      });

      test("a unit that changes its instance names the protocols that still list it", async () => {
        const ospf = resource("OSPF", "ospf", { areas: [{ id: 0, interfaces: [{ name: p1 }] }] });
        const lab = await imported(resource("VRF", "red", { name: "red" }), document({ ipv4: [a] }), ospf);
        expect(await put(lab, document({ vrf: "red" }))).toContain("still under ospf");
      });

      test("a VLAN with the name of another one gets a warning", async () => {
        expect(await put(await imported(), resource("VLAN", "v", { id: 11, name: "vlan10" }))).toContain("as VLAN 10");
      });

      test("an adopted VLAN is not replaced by one of another name", async () => {
        const lab = await adopted(resource("VLAN", "v", { id: 40, name: "old" }));
        expect(await refusal(lab, resource("VLAN", "v", { id: 40, name: "new" }))).toContain("exists as old");
      });
    }

    if (family === "srlinux") {
      test("case 348: an unnumbered subinterface with any tag is not read as having neither", async () => {
        const lab = await imported();
        const entry = `/srl_nokia-interfaces:interface[name='${p1}']/subinterface[index='1']`;
        await lab.configure({
          [`${entry}/ipv4/unnumbered/admin-state`]: "enable",
          [`${entry}/vlan/encap/single-tagged/vlan-id`]: "any",
        });
        expect(Object.keys([...lab.read("Interface").found.values()][1]?.unreadFields ?? {})).toEqual(["ipv4", "vlan"]);
      });

      test("an adopted trunk that becomes routed loses its tagging", async () => {
        const lab = await adopted(trunk([10]));
        await put(lab, document({ ipv4: [a] }));
        expect(lab.text()).not.toContain("vlan-tagging");
      });

      test("a MAC-VRF that lost its last tag is not replaced", async () => {
        const lab = await imported(trunk([10]));
        const entry = `/srl_nokia-interfaces:interface[name='${p1}']/subinterface[index='2']`;
        const blue = "/srl_nokia-network-instance:network-instance[name='blue']";
        await lab.configure({
          [`${entry}/type`]: "bridged",
          [`${entry}/vlan/encap/single-tagged/vlan-id`]: 40,
          [`${blue}/type`]: "mac-vrf",
          [`${blue}/interface[name='${p1}.2']`]: undefined,
        });
        const vlan = resource("VLAN", "blue", { id: 40 });
        await put(lab, vlan, trunk([10, 40]));
        await put(lab, trunk([10]));
        expect(await refusal(lab, vlan)).toContain("could delete blue");
        const [waiting] = (await lab.put([trunk([10, 40])])).flatMap(waitingConditions);
        expect(waiting?.message).toContain("if that is MAC-VRF blue");
      });

      test("a port whose only subinterface is disabled is not enabled", async () => {
        const lab = await imported(document({ ipv4: [a] }));
        const entry = `/srl_nokia-interfaces:interface[name='${p1}']/subinterface`;
        await lab.configure({ [`${entry}[index='0']/admin-state`]: "disable" });
        const [text, several] = [lab.text(), lab.fork()];
        await put(lab, document({ ipv4: [a], enabled: false }));
        expect([read(lab)?.enabled, lab.text()]).toEqual([false, text]);
        for (const enabled of [true, false, true]) {
          await put(lab, document({ ipv4: [a], enabled }));
          expect(read(lab)?.enabled).toBe(enabled);
        }
        await several.configure({ [`${entry}[index='1']`]: undefined });
        expect([...several.read("Interface").found.values()][0]?.unreadFields).toHaveProperty("enabled");
      });

      test("case 346: a changed address stays an anycast gateway", async () => {
        const lab = await imported(document({ ipv4: [a] }));
        const address = `subinterface[index='0']/ipv4/address[ip-prefix='${a}']`;
        await lab.configure({ [`/srl_nokia-interfaces:interface[name='${p1}']/${address}/anycast-gw`]: true });
        await put(lab, document({ ipv4: [a] }));
        await put(lab, document({ ipv4: [b] }));
        expect([read(lab)?.ipv4, lab.text()]).toEqual([[b], expect.stringContaining(`${b} anycast-gw true`)]);
      });

      test("case 320: the ACL binding of a VLAN's subinterface is deleted with it", async () => {
        const attach = [{ interface: `${p1}.20`, direction: "in" }];
        const lab = await imported(
          trunk([10, 20]),
          resource("ACL", "acl", { name: "guard", entries: [{ action: "deny", protocol: "udp" }], attach }),
        );
        await put(lab, trunk([10, 20]));
        await put(lab, trunk([10]));
        expect(lab.text()).not.toMatch(/subinterface 20|1\.20/u);
      });
    }
  });
}
