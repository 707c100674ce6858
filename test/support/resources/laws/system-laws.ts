/** Edits of adopted routes, OSPF processes and system services. */
import { beforeAll, describe, expect, test } from "vitest";
import { waitingConditions } from "../../../../services/resources/conditions.ts";
import type { FamilyCase } from "../family-suite.ts";
import { ResourceLab, resource } from "../lab.ts";
import { compileSet } from "../module-set.ts";
import { changeOf } from "../effects.ts";
import { ruleResult } from "../rule-result.ts";
import { type FamilyName, NAMING, policyService } from "../samples.ts";

type Spec = Readonly<Record<string, unknown>>;
/** The end of the path of an item's entry, and a setting in it for which the kind has no field. */
type Setting = readonly [entry: RegExp, path: string, value: unknown];

const SETTINGS: Readonly<Record<"hop" | "ntp" | "syslog" | "ospf", Partial<Record<FamilyName, Setting>>>> = {
  hop: {
    iosxe: [/fwd-list\[fwd='10.1.0.2'\]$/u, "tag", 40],
    junos: [/route\[name='203.0.113.0\/24'\]$/u, "tag/metric-value", 40],
    srlinux: [/nexthop\[index='1'\]$/u, "resolve", false],
    openconfig: [/next-hop\[index='1'\]$/u, "config/metric", 40],
  },
  ntp: {
    iosxe: [/='192.0.2.1'\]$/u, "version", 3],
    junos: [/='192.0.2.1'\]$/u, "version", 3],
    srlinux: [/='192.0.2.1'\]$/u, "iburst", true],
    openconfig: [/='192.0.2.1'\]$/u, "config/iburst", true],
    ietf: [/'192.0.2.1'\](?:\[type=.*\])?$/u, "iburst", true],
  },
  syslog: {
    junos: [/='192.0.2.1'\]$/u, "contents[name='authorization']/info", undefined],
    srlinux: [/='192.0.2.1'\]$/u, "transport", "udp"],
  },
  ospf: {
    junos: [/interface\[name='et-0\/0\/2.0'\]$/u, "bfd-liveness-detection/minimum-interval", 300],
    srlinux: [/interface\[interface-name='ethernet-1\/2.0'\]$/u, "hello-interval", 3],
    ietf: [/area.*interface\[name='eth2'\]$/u, "hello-interval", 3],
  },
};

const at = (...addresses: string[]): Spec[] => addresses.map((address) => ({ address }));
const route = (...addresses: string[]): Spec => ({ prefix: "203.0.113.0/24", nextHops: at(...addresses) });
const sshKey = (end: string): string => `ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAACQDBAgMEBQYH${end}==`;

export function systemLaws(set: FamilyCase): void {
  const { family, lacks = [] } = set;
  const has = (name: string): boolean => !lacks.includes(name) && !lacks.includes(name.split(".")[0]);
  const port = (number: number): string => `${NAMING[family].port}${number}`;
  const ospf = (...areas: (readonly [id: string, ...ports: number[]])[]): Spec => ({
    routerId: "10.0.0.1",
    areas: areas.map(([id, ...ports]) => ({ id, interfaces: ports.map((each) => ({ name: port(each) })) })),
  });
  let base: ResourceLab;

  const read = (lab: ResourceLab, kind: string): Spec => [...lab.read(kind).found.values()][0]?.spec as Spec;
  const unread = (lab: ResourceLab, kind: string): string[] =>
    lab.read(kind).unread.map(({ name, reason }) => `${name}: ${reason}`);
  const unreadFields = (lab: ResourceLab, kind: string): string[] =>
    [...lab.read(kind).found.values()].flatMap((each) => Object.keys(each.unreadFields ?? {}));
  const refusal = async (lab: ResourceLab, kind: string, spec: Spec, more: Spec = {}): Promise<string> =>
    (await lab.refusals([resource(kind, "it", spec, more)])).map(({ message }) => message).join();

  /** Gives the warnings. A second put must change nothing. */
  async function put(lab: ResourceLab, kind: string, spec: Spec, more: Spec = {}): Promise<string> {
    expect((await lab.put([resource(kind, "it", spec, more)])).flatMap(waitingConditions)).toEqual([]);
    const again = lab.fork();
    await again.put([resource(kind, "it", spec, more)]);
    expect(again.text(), "after a second put").toBe(lab.text());
    return lab.warnings.join("\n");
  }

  /** The object as if it was imported, with a setting in one of its entries. */
  async function imported(kind: string, spec: Spec, setting?: Setting): Promise<ResourceLab> {
    const lab = base.fork();
    await lab.put([resource(kind, "it", spec)]);
    lab.forgetServices();
    if (setting === undefined) return lab;
    const [entry, path, value] = setting;
    await lab.configure({ [`${[...lab.desired.items.keys()].find((each) => entry.test(each))!}/${path}`]: value });
    return lab;
  }

  async function adopted(kind: string, spec: Spec, setting?: Setting): Promise<ResourceLab> {
    const lab = await imported(kind, spec, setting);
    const text = lab.text();
    await lab.put([resource(kind, "it", spec)]);
    expect(lab.text()).toBe(text);
    return lab;
  }

  describe("routes and system services", () => {
    beforeAll(async () => {
      base = new ResourceLab(await compileSet(set));
      await base.put(
        [1, 2, 3, 4].map((n) => resource("Interface", `p${n}`, { name: port(n), ipv4: [`10.${n}.0.1/24`] })),
      );
      // It also defines the role admin.
      if (family === "srlinux") await base.put(policyService(family));
      base.forgetServices();
    });

    if (SETTINGS.hop[family] !== undefined && family !== "srlinux")
      test("a route with another prefix names the settings that it loses", async () => {
        const moved = { ...route("10.1.0.2"), prefix: "198.51.100.0/24" };
        const lab = await adopted("StaticRoute", route("10.1.0.2"), SETTINGS.hop[family]);
        expect(await put(lab, "StaticRoute", moved)).toMatch(/deletes settings .* 40/u);
        expect(await put(await adopted("StaticRoute", route("10.1.0.2")), "StaticRoute", moved)).toBe("");
      });

    test("an exclusive resource may lose its last list", async () => {
      const lab = await imported("StaticRoute", route("10.1.0.2"));
      await put(lab, "StaticRoute", route("10.1.0.2"), { exclusive: true });
      const discard = { prefix: "203.0.113.0/24", discard: true };
      expect(await put(lab, "StaticRoute", discard, { exclusive: true })).toContain("exclusive has no effect");
      expect(read(lab, "StaticRoute")).toMatchObject(discard);
    });

    if (family !== "ietf")
      test("an adopted peer with another address is said to be new", async () => {
        const lab = await imported("BGP", { asn: 64500, routerId: "10.0.0.1" });
        const peer = (host: number): Spec => ({ address: `10.1.0.${host}`, peerAs: 64501 });
        await put(lab, "BGPPeer", peer(2));
        lab.forgetServices();
        await put(lab, "BGPPeer", peer(2));
        expect(await put(lab, "BGPPeer", peer(3))).toContain("inherited policy from 10.1.0.2");
        expect(await put(lab, "BGPPeer", peer(4))).toBe("");
      });

    const user = (...ends: string[]): Spec => ({
      name: "noc",
      ...(has("User.role") && { role: "admin" }),
      sshKeys: ends.map(sshKey),
    });
    const lists: Record<string, (...items: number[]) => Spec> = {
      "StaticRoute.nextHops": (...items) => route(...items.map((n) => `10.${n}.0.2`)),
      "OSPF.areas": (...items) => ospf(...items.map((n) => [`0.0.0.${n}`, n] as const)),
      "OSPF.areas.interfaces": (...items) => ospf(["0.0.0.0", ...items]),
      "NTP.servers": (...items) => ({ servers: at(...items.map((n) => `192.0.2.${n}`)) }),
      "DNS.servers": (...items) => ({ servers: at(...items.map((n) => `192.0.2.${n}`)) }),
      "DNS.searchDomains": (...items) => ({
        servers: at("192.0.2.1"),
        searchDomains: items.map((n) => `d${n}.example`),
      }),
      "Syslog.servers": (...items) => ({ servers: at(...items.map((n) => `192.0.2.${n}`)) }),
      "SNMP.communities": (...items) => ({
        communities: items.map((n) => ({ name: `c${n}`, secret: { secretRef: `env:C${n}` } })),
      }),
      "LLDP.disabledInterfaces": (...items) => ({ enabled: true, disabledInterfaces: items.map(port) }),
      ...(family !== "openconfig" && { "User.sshKeys": (...items) => user(...items.map((n) => `${" CDE"[n]}g`)) }),
    };

    test.each(Object.keys(lists).filter(has))("case 345: %s loses, gains and replaces items", async (field) => {
      const [kind, specOf] = [field.split(".")[0], lists[field]];
      const expectItems = async (lab: ResourceLab, ...items: number[]): Promise<void> => {
        const wanted = read(await imported(kind, specOf(...items)), kind);
        expect(JSON.stringify(read(lab, kind), sorted)).toBe(JSON.stringify(wanted, sorted));
      };
      const edited = await adopted(kind, specOf(1, 2));
      await put(edited, kind, specOf(2));
      await expectItems(edited, 2);

      const start = await imported(kind, specOf(1));
      const [replaced, added] = [start.fork(), start.fork()];
      await put(replaced, kind, specOf(2), { exclusive: true });
      await expectItems(replaced, 2);
      await put(added, kind, specOf(2, 3), { exclusive: false });
      await expectItems(added, 1, 2, 3);
      await put(added, kind, specOf(3), { exclusive: false });
      await expectItems(added, 1, 3);
      if (kind !== "StaticRoute" && kind !== "NTP") return;
      added.remove("it");
      await expectItems(added, 1);
    });

    test.each(
      [
        ["StaticRoute", route("10.1.0.2"), SETTINGS.hop[family], "10.1.0.2", "10.2.0.2"] as const,
        ["NTP", { servers: at("192.0.2.1") }, SETTINGS.ntp[family], "192.0.2.1", "192.0.2.9"] as const,
        [
          "Syslog",
          { servers: [{ address: "192.0.2.1", port: 1514 }] },
          SETTINGS.syslog[family],
          "192.0.2.1",
          "192.0.2.9",
        ] as const,
      ].filter(([kind]) => has(kind)),
    )("cases 325 and 346: a changed address of %s keeps its settings", async (kind, spec, setting, from, to) => {
      const lab = await adopted(kind, spec, setting);
      const before = lab.text();
      expect(await put(lab, kind, JSON.parse(JSON.stringify(spec).replace(from, to)) as Spec)).toBe("");
      expect(lab.text().split("\n").sort()).toEqual(before.replaceAll(from, to).split("\n").sort());
    });

    if (has("StaticRoute.preference"))
      test("a route's preference reaches its added next hops, and ends with its field", async () => {
        const lab = await imported("StaticRoute", { ...route("10.1.0.2"), preference: 90 });
        await put(lab, "StaticRoute", route("10.2.0.2"), { exclusive: false });
        expect(read(lab, "StaticRoute")).toMatchObject({ ...route("10.1.0.2", "10.2.0.2"), preference: 90 });
        await put(lab, "StaticRoute", { ...route("10.2.0.2"), preference: 91 }, { exclusive: false });
        expect(lab.warnings.join()).toContain("also changes it for 10.1.0.2");
        expect(read(lab, "StaticRoute")).toMatchObject({ ...route("10.1.0.2", "10.2.0.2"), preference: 91 });
        await put(lab, "StaticRoute", route("10.3.0.2"));
        expect(read(lab, "StaticRoute")["preference"] ?? 1).toBeLessThan(10);
        expect(lab.text()).not.toContain("preference");
      });

    if (has("Syslog.severity"))
      test("a new syslog server gets the severity of the one that it replaces", async () => {
        const lab = await imported("Syslog", { servers: at("192.0.2.1"), severity: "error" });
        await put(lab, "Syslog", { servers: at("192.0.2.1") });
        await put(lab, "Syslog", { servers: at("192.0.2.2") });
        expect(read(lab, "Syslog")).toMatchObject({ servers: at("192.0.2.2"), severity: "error" });
      });

    if (has("Syslog.severity") && has("Syslog.sourceAddress") && family !== "iosxe")
      test("case 329: a field in which the servers differ is unread, not absent", async () => {
        const lab = await imported("Syslog", {
          servers: at("192.0.2.1"),
          severity: "debug",
          sourceAddress: "10.1.0.1",
        });
        expect(unreadFields(lab, "Syslog")).toEqual([]);
        await put(lab, "Syslog", { servers: at("192.0.2.2"), severity: "error" });
        expect(unreadFields(lab, "Syslog")).toEqual(["severity", "sourceAddress"]);
      });

    const setting = SETTINGS.ospf[family];
    if (has("OSPF") && setting !== undefined)
      test("case 346: an OSPF interface takes its settings to another area, and leaves whole", async () => {
        const name = setting[1].split("/")[0];
        const lab = await adopted("OSPF", ospf(["0.0.0.0", 1, 2]), setting);
        expect(await put(lab, "OSPF", ospf(["0.0.0.0", 1], ["0.0.0.5", 2]))).toBe("");
        expect(lab.text()).toContain(name);
        expect(await put(lab, "OSPF", ospf(["0.0.0.0", 1]))).toContain(name);
        expect(lab.text()).toBe((await imported("OSPF", ospf(["0.0.0.0", 1]))).text());
      });

    if ((family === "junos" || family === "srlinux") && set.title !== "junos-18.2")
      test("a syslog server over TCP is unread, and is not taken for one over UDP", async () => {
        const lab = await imported("Syslog", { servers: at("192.0.2.1", "192.0.2.2") }, [
          /='192.0.2.1'\]$/u,
          "transport",
          "tcp",
        ]);
        expect(read(lab, "Syslog")).toMatchObject({ servers: at("192.0.2.2") });
        expect(unread(lab, "Syslog")).toEqual(["192.0.2.1: it uses TCP"]);
        expect(await refusal(lab, "Syslog", { servers: at("192.0.2.1") })).toContain("configured for TCP");
      });

    if (family === "openconfig" && has("User.sshKeys"))
      test("a second SSH key cannot be added", async () => {
        const lab = await imported("User", user("Cg"));
        expect(await refusal(lab, "User", user("Dg"), { exclusive: false })).toContain("has one SSH key");
        await put(lab, "User", user("Cg"), { exclusive: false });
        await put(lab, "User", user("Dg"), { exclusive: false });
        expect(read(lab, "User")).toMatchObject(user("Dg"));
      });

    if (family === "openconfig" && has("DNS.vrf"))
      test("a VRF for all DNS servers names the others that it moves", async () => {
        const lab = await imported("DNS", { servers: at("192.0.2.1") });
        await lab.put([resource("VRF", "red", { name: "red" })]);
        expect(await put(lab, "DNS", { servers: at("192.0.2.2"), vrf: "red" })).toContain("also moves 192.0.2.1");
      });

    if (family === "junos") {
      test("an interface that `interface all` would keep in OSPF is refused", async () => {
        const areas = (...names: string[]): Spec => ({
          areas: [{ id: 0, interfaces: names.map((name) => ({ name })) }],
        });
        const lab = await adopted("OSPF", areas("all", port(1)));
        expect(await refusal(lab, "OSPF", areas("all"))).toContain(`${port(1)} would stay in OSPF`);
      });

      test("a port that LLDP lists runs it again when it is no longer disabled", async () => {
        const lab = base.fork();
        for (const name of [port(1), port(2)])
          await lab.configure({ [`/configuration/protocols/lldp/interface[name='${name}']`]: undefined });
        const before = lab.text();
        await put(lab, "LLDP", { enabled: true, disabledInterfaces: [port(1)] });
        await put(lab, "LLDP", { enabled: true });
        expect(lab.text()).toBe(before);
      });

      test("case 348: ports, VLANs and instances that only a group or a range configures are unread", async () => {
        const lab = base.fork();
        const group = "/configuration/groups[name='g']";
        await lab.configure({
          "/configuration/apply-groups[.='g']": undefined,
          "/configuration/interfaces/interface-range[name='desks']/member[name='ge-0/0/*']": undefined,
          [`${group}/interfaces/interface[name='ae5']/aggregated-ether-options/minimum-links`]: 2,
          [`${group}/interfaces/interface[name='${port(1)}']/unit[name='5']/vlan-id`]: "5",
          [`${group}/interfaces/interface[name='${port(2)}']/description`]: "core",
          [`${group}/vlans/vlan[name='voice']/vlan-id`]: "5",
          [`${group}/routing-instances/instance[name='red']/routing-options/static/route[name='0.0.0.0/0']/discard`]:
            undefined,
        });
        const names = ["Interface", "LAG", "VLAN", "VRF", "StaticRoute"].map((kind) =>
          lab
            .read(kind)
            .unread.map(({ name }) => name)
            .join(),
        );
        expect(names).toEqual([`${port(1)}.5,ae5,in range desks`, "ae5", "voice", "red", "0.0.0.0/0"]);
        expect(unreadFields(lab, "Interface")).toEqual(["description"]);
      });

      test("servers, users and routes of an applied group are unread", async () => {
        const lab = base.fork();
        const group = "/configuration/groups[name='g']";
        await lab.configure({
          "/configuration/apply-groups[.='g']": undefined,
          [`${group}/system/ntp/server[name='192.0.2.1']`]: undefined,
          [`${group}/system/login/user[name='noc']/class`]: "super-user",
          [`${group}/routing-options/static/route[name='0.0.0.0/0']/discard`]: undefined,
          [`${group}/system/login/message`]: "Hello",
        });
        for (const kind of ["NTP", "User", "StaticRoute", "Banner"])
          expect(unread(lab, kind), kind).toEqual([expect.stringContaining("apply-groups")]);
      });
    }

    if (family === "srlinux")
      test("a shared next-hop group stays, and its settings are copied", async () => {
        const lab = base.fork();
        const instance = "/srl_nokia-network-instance:network-instance[name='default']";
        await lab.configure({
          [`${instance}/next-hop-groups/group[name='up']/nexthop[index='7']/ip-address`]: "10.1.0.2",
          [`${instance}/next-hop-groups/group[name='up']/nexthop[index='7']/resolve`]: false,
          [`${instance}/static-routes/route[prefix='203.0.113.0/24']/next-hop-group`]: "up",
          [`${instance}/static-routes/route[prefix='10.9.0.0/16']/next-hop-group`]: "up",
        });
        await put(lab, "StaticRoute", route("10.1.0.2"));
        await put(lab, "StaticRoute", route("10.2.0.2"));
        expect(lab.text().replaceAll(/\s+/gu, " ")).toMatch(
          /nexthop 7 ip-address 10.2.0.2 resolve false group up nexthop 7 ip-address 10.1.0.2 resolve false/u,
        );
      });

    if (family === "srlinux")
      test("a client moves to another VRF and back if the document lists all its servers", async () => {
        const spec = { servers: at("192.0.2.1", "192.0.2.2") };
        const lab = await imported("Syslog", spec);
        await lab.put([resource("VRF", "red", { name: "red" })]);
        const before = lab.text();
        expect(await refusal(lab, "Syslog", { servers: at("192.0.2.1"), vrf: "red" })).toContain("runs in");
        await put(lab, "Syslog", { ...spec, vrf: "red" });
        await put(lab, "Syslog", spec);
        expect(lab.text()).toBe(before);
      });

    if (family !== "iosxe") return;
    const isOld = set.title === "iosxe-16.9";
    const network = (ip: string, wildcard: string): string =>
      isOld
        ? `/native/router/Cisco-IOS-XE-ospf:ospf[id='7']/network[ip='${ip}'][mask='${wildcard}']/area`
        : `/native/router/router-ospf/ospf/process-id[id='7']/network[ip='${ip}'][wildcard='${wildcard}']/area`;
    const statements = (lab: ResourceLab): string[] => lab.text().match(/network [\d. ]+area \d+/gu) ?? [];
    const gigabit = (n: number): string => `/native/interface/GigabitEthernet[name='${n}']`;

    test("case 345: a network statement is split around an interface that leaves", async () => {
      const lab = base.fork();
      await lab.configure({ [network("10.0.0.0", "0.255.255.255")]: 0, [network("10.4.0.0", "0.0.255.255")]: 4 });
      await put(lab, "OSPF", ospf(["0.0.0.0", 1, 2, 3]));
      expect(lab.desired.links.filter(({ path }) => path.includes("/network["))).toMatchObject([
        { relation: "depends" },
      ]);
      expect(await put(lab, "OSPF", ospf(["0.0.0.0", 1]))).toContain("network 10.0.0.0 0.255.255.255 becomes");
      expect(statements(lab)).toEqual(["network 10.0.0.0 0.1.255.255 area 0", "network 10.4.0.0 0.0.255.255 area 4"]);
      expect(read(lab, "OSPF")).toMatchObject(ospf(["0.0.0.0", 1], ["0.0.0.4", 4]));
    });

    test("the plan names an interface whose new address no network statement matches", async () => {
      const lab = base.fork();
      await lab.configure({ [network("10.0.0.0", "0.255.255.255")]: 0 });
      const before = lab.tree();
      await put(lab, "Interface", { name: port(1), ipv4: ["192.0.2.1/24"] });
      expect(JSON.stringify(changeOf(before, lab.tree()).effects)).toContain(`no longer runs on ${port(1)}`);
    });

    test("passive is unknown under passive-interface default, and the other fields are known", async () => {
      const lab = base.fork();
      const statement = network("10.0.0.0", "0.255.255.255");
      await lab.configure({ [statement]: 0 });
      const before = lab.tree();
      await lab.configure({
        [statement.replace(/network\[.*/u, "passive-interface/default")]: isOld ? undefined : true,
      });
      const results = ["!has(i.passive)", "i.passive", "!i.pointToPoint", "i.passive && i.pointToPoint"].map((each) =>
        ruleResult(lab, "OSPF", `value.areas.all(a, a.interfaces.all(i, ${each}))`),
      );
      expect(results).toEqual(["unknown", "unknown", "pass", "fail"]);
      expect(JSON.stringify(changeOf(before, lab.tree()).effects)).toContain("OSPF changes");
    });

    test("a split keeps every other address if one is not known, and is refused for a shared address", async () => {
      const lab = base.fork();
      await lab.configure({ [network("10.0.0.0", "0.3.0.1")]: 0, [`${gigabit(5)}/ip/address/dhcp`]: undefined });
      await put(lab, "OSPF", ospf(["0.0.0.0", 1, 2]));
      const unnumbered = lab.fork();
      expect(await put(lab, "OSPF", ospf(["0.0.0.0", 1]))).toBe("");
      expect(statements(lab)).toEqual(
        ["10.0.0.0 0.1.0.1", "10.2.0.0 0.0.0.0", "10.3.0.0 0.0.0.1"].map((each) => `network ${each} area 0`),
      );
      await unnumbered.configure({ [`${gigabit(6)}/ip/unnumbered`]: port(2) });
      await put(unnumbered, "OSPF", ospf(["0.0.0.0", 1, 2]));
      expect(await refusal(unnumbered, "OSPF", ospf(["0.0.0.0", 1]))).toContain(`shares with ${port(6)}`);
    });

    test("case 346: an OSPF interface leaves with its settings", async () => {
      const both = {
        routerId: "10.0.0.1",
        areas: [{ id: 0, interfaces: [{ name: port(1) }, { name: port(2), passive: true }] }],
      };
      const timer = `ip/${isOld ? "" : "router-ospf/"}ospf/hello-interval`;
      const lab = await adopted("OSPF", both, [/GigabitEthernet\[name='2'\]$/u, timer, 3]);
      expect(await put(lab, "OSPF", ospf(["0.0.0.0", 1]))).toContain("hello-interval 3");
      expect(lab.text()).toBe((await imported("OSPF", ospf(["0.0.0.0", 1]))).text());
    });

    test("an area's settings go with its last interface, if a document listed it", async () => {
      const stub = network("", "").replace(/network.*/u, `area[${isOld ? "id" : "area-id"}='5']/stub`);
      const lab = base.fork();
      await lab.configure({
        [network("10.1.0.1", "0.0.0.0")]: 0,
        [network("10.2.0.1", "0.0.0.0")]: 5,
        [stub]: undefined,
      });
      const unlisted = lab.fork();
      await put(unlisted, "OSPF", ospf(["0.0.0.0", 1, 2]));
      expect(unlisted.text()).toContain("stub");
      await put(lab, "OSPF", ospf(["0.0.0.0", 1], ["0.0.0.5", 2]));
      expect(await put(lab, "OSPF", ospf(["0.0.0.0", 1]))).toContain("stub");
      expect(lab.text()).not.toMatch(/stub|area 5/u);
    });

    test("case 333: IPv4 routes and servers do not depend on the IPv6 family of their VRF", async () => {
      const lab = await imported("VRF", { name: "red" });
      await lab.put([
        resource("StaticRoute", "route", { ...route("10.1.0.2"), vrf: "red" }),
        ...["NTP", "Syslog"].map((kind) =>
          resource(kind, kind.toLowerCase(), { servers: at("192.0.2.1"), vrf: "red" }),
        ),
      ]);
      const families = lab.desired.links.flatMap(({ path }) => /address-family\/(ipv\d)$/u.exec(path)?.[1] ?? []);
      expect(families).toEqual(["ipv4", "ipv4", "ipv4"]);
    });

    test("a tag moves to a next hop with an interface", async () => {
      const lab = await adopted("StaticRoute", route("10.1.0.2"), SETTINGS.hop.iosxe);
      const spec = { ...route(), nextHops: [{ address: "10.2.0.2", interface: port(2) }] };
      expect(await put(lab, "StaticRoute", spec)).toBe("");
      expect(lab.text()).toContain("interface-next-hop 10.2.0.2 tag 40");
    });

    test("case 329: settings without a single value are unread", async () => {
      const lab = await imported("NTP", { servers: at("192.0.2.1", "192.0.2.2") }, [
        /='192.0.2.1'\]$/u,
        "source",
        port(1),
      ]);
      await lab.configure({
        [`${gigabit(1)}/ipv6/mtu`]: 1400,
        "/native/interface/ATM-subinterface/ATM[name='0/0.1']": undefined,
        "/native/logging/hostip": "192.0.2.9",
        "/native/vrf/definition[name='red']/route-target/import[asn-ip='1:1']": undefined,
      });
      expect(["NTP", "Interface", "VRF"].flatMap((kind) => unreadFields(lab, kind))).toEqual([
        "sourceAddress",
        "mtu",
        "importTarget",
      ]);
      expect([...unread(lab, "Interface"), ...unread(lab, "Syslog")].join()).toMatch(/^ATM0\/0.1: .*192.0.2.9: /u);
    });

    test("an NTP source that is in each server is edited there", async () => {
      const lab = await imported("NTP", { servers: at("192.0.2.1") }, [/='192.0.2.1'\]$/u, "source", port(1)]);
      await put(lab, "NTP", { servers: at("192.0.2.1"), sourceAddress: "10.1.0.1" });
      expect(await put(lab, "NTP", { servers: at("192.0.2.1", "192.0.2.2"), sourceAddress: "10.2.0.1" })).toBe("");
      expect(lab.text().match(/source .*/gu)).toEqual([`source ${port(2)}`, `source ${port(2)}`]);
    });

    test("NTP peers and syslog over TCP are unread", async () => {
      const lab = base.fork();
      await lab.configure({
        "/native/ntp/peer/server-list[ip-address='192.0.2.1']": undefined,
        "/native/logging/host/ipv4-host-transport-list[ipv4-host='192.0.2.2']/transport/tcp/port[.='601']": undefined,
      });
      expect([...unread(lab, "NTP"), ...unread(lab, "Syslog")]).toEqual([
        "192.0.2.1: it is a peer",
        "192.0.2.2: it uses TCP",
      ]);
    });

    if (has("LLDP.interval"))
      test("an LLDP interval beyond the hold time gets a warning", async () => {
        expect(await put(base.fork(), "LLDP", { enabled: true, interval: 120 })).toContain("holdtime of 120");
      });
  });
}

/** For `JSON.stringify`: the order of a list does not count. */
function sorted(_: string, value: unknown): unknown {
  return Array.isArray(value)
    ? value.map((each) => JSON.stringify(each, sorted).replaceAll(/["\\]/gu, "")).sort()
    : value;
}
