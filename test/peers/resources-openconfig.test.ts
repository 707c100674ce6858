/** Resources on existing OpenConfig configuration, with the public modules. */
import { existsSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import type { Schema } from "../../model/schema.ts";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { resource } from "../support/resources/lab.ts";
import { RESOURCE_MODULES, compileSet } from "../support/resources/module-set.ts";
import {
  BGP,
  MAIN,
  PEER,
  ensure,
  expectNoChange,
  family,
  first,
  labWith,
  policy,
  port,
  switched,
} from "../support/resources/openconfig.ts";
import { diagnosticsOf } from "../support/results.ts";

const paths = ["openconfig", "ietf"].map((name) => peerPath("yang-sets", name));
const missing = paths.every((path) => existsSync(path)) ? undefined : "run scripts/install-peers yang-sets";

const process = { [`${BGP}/global/config/as`]: 65001 };
const peer = { address: "10.1.1.2", peerAs: 65100 };
const filtered = (at: string): Record<string, unknown> => ({
  ...process,
  ...policy("CUST-IN"),
  [`${at}/config/peer-as`]: 65100,
  [`${at}/${family(4)}/config/enabled`]: true,
  [`${at}/${family(4)}/apply-policy/config/import-policy`]: "CUST-IN",
  [`${at}/${family(4)}/apply-policy/config/default-import-policy`]: "REJECT_ROUTE",
});
const trunk = (vlans?: string): Record<string, unknown> => ({
  [`${switched("Ethernet4")}/interface-mode`]: "TRUNK",
  ...(vlans !== undefined && { [`${switched("Ethernet4")}/trunk-vlans`]: vlans }),
});
const trunkSpec = (fields: object): object => ({ name: "Ethernet4", switchport: { mode: "trunk", ...fields } });

describePeer("resources on existing OpenConfig configuration", missing, () => {
  let schema: Schema;
  beforeAll(async () => {
    schema = await compileSet({ paths, implement: RESOURCE_MODULES.openconfig });
  });

  test.each([
    ["its own", filtered(PEER)],
    [
      "its group's",
      { ...filtered(`${BGP}/peer-groups/peer-group[peer-group-name='g']`), [`${PEER}/config/peer-group`]: "g" },
    ],
  ])("case 210: a peer keeps %s filters", async (_, values) => {
    const lab = await labWith(schema, values);
    const { spec, filters } = first(lab, "BGPPeer");
    expect(spec).toEqual({
      ...peer,
      group: values[`${PEER}/config/peer-group`],
      enabled: true,
      addressFamilies: ["ipv4"],
      importPolicy: "CUST-IN",
    });
    expect(filters).toEqual([
      { family: "ipv4", direction: "import", policies: ["CUST-IN"], otherwise: "reject" },
      { family: "ipv4", direction: "export", policies: [], otherwise: "reject" },
    ]);
    await expectNoChange(await labWith(schema, values), "BGPPeer", peer);
    await expectNoChange(lab, "BGPPeer", spec);
  });

  test("tag sets and neighbor sets are discovered as Native resources", async () => {
    const lab = await labWith(schema, {
      "/routing-policy/defined-sets/tag-sets/tag-set[name='blue']/config/tag-value": 7,
      "/routing-policy/defined-sets/neighbor-sets/neighbor-set[name='core']/config/address": "192.0.2.1",
    });
    const { proved } = await lab.discover({ kinds: ["Native"] });
    expect(proved.map(({ name }) => name)).toEqual(["tag-set blue", "neighbor-set core"]);
  });

  test("an omitted optional field is not listed as an obstacle", async () => {
    const lab = await labWith(schema, { ...process, [`${PEER}/config/description`]: "no AS" });
    expect(lab.read("BGPPeer").unread[0]!.reason).not.toContain("addressFamilies");
  });

  test("case 210: a peer and a port that are shut down stay so", async () => {
    const lab = await labWith(schema, {
      ...filtered(PEER),
      [`${PEER}/config/enabled`]: false,
      [`${port("Ethernet1")}/config/enabled`]: false,
    });
    await expectNoChange(lab, "BGPPeer", peer);
    await expectNoChange(lab, "Interface", { name: "Ethernet1" });
  });

  test("case 210: redistribution keeps its filter", async () => {
    const keys =
      "[src-protocol='openconfig-policy-types:STATIC'][dst-protocol='openconfig-policy-types:BGP'][address-family='openconfig-types:IPV4']";
    const lab = await labWith(schema, {
      ...process,
      ...policy("some"),
      [`${BGP}/global/${family(4)}/config/enabled`]: true,
      [`${MAIN}/table-connections/table-connection${keys}/config/import-policy`]: "some",
    });
    expect(first(lab, "BGP").spec).toEqual({ asn: 65001, addressFamilies: ["ipv4"], redistribute: ["static"] });
    await expectNoChange(lab, "BGP", { asn: 65001, redistribute: ["static"] });
  });

  test("cases 211 and 212: a trunk without a list carries all VLANs, until a resource lists some", async () => {
    const lab = await labWith(schema, trunk());
    expect(first(lab, "Interface").spec).toMatchObject(trunkSpec({ vlans: "all" }));
    await expectNoChange(lab, "Interface", trunkSpec({}));
    await ensure(lab, "Interface", trunkSpec({ nativeVlan: 5 }));
    expect(first(lab, "Interface").spec).toMatchObject(trunkSpec({ vlans: "all", nativeVlan: 5 }));
    await ensure(lab, "Interface", trunkSpec({ vlans: [30] }));
    expect(first(lab, "Interface").spec).toMatchObject(trunkSpec({ vlans: [30] }));
  });

  test("case 211: VLANs are added to a list, and all removes it", async () => {
    const lab = await labWith(schema, trunk("10..12"));
    await ensure(lab, "Interface", trunkSpec({ vlans: [40] }));
    expect(first(lab, "Interface").spec).toMatchObject(trunkSpec({ vlans: [10, 11, 12, 40] }));
    expect(await ensure(lab, "Interface", trunkSpec({ vlans: "all" }))).not.toContain("trunk-vlans");
  });

  test("removing a resource that added a VLAN leaves the trunk as it was", async () => {
    const lab = await labWith(schema, trunk("10..12"));
    const before = lab.text();
    await ensure(lab, "Interface", trunkSpec({ vlans: [40] }));
    lab.remove("interface");
    expect(lab.text()).toBe(before);
  });

  test("a field of an existing object can go back to its default", async () => {
    const lab = await labWith(schema, { [`${port("eth9")}/config/description`]: "spare" });
    await ensure(lab, "Interface", { name: "eth9", enabled: false });
    await ensure(lab, "Interface", { name: "eth9", enabled: true });
    expect(first(lab, "Interface").spec).toMatchObject({ enabled: true });
  });

  test.each([[[10, 11, 12]], ["10-12"], [[11]]])("case 213: the range 10..12 already has %j", async (vlans) => {
    await expectNoChange(await labWith(schema, trunk("10..12")), "Interface", trunkSpec({ vlans }));
  });

  test("case 213: a dotted AS number and a compressed address name the existing peer", async () => {
    const lab = await labWith(schema, {
      ...process,
      [`${BGP}/neighbors/neighbor[neighbor-address='2001:DB8:0::1']/config/peer-as`]: 32_833_083,
    });
    await expectNoChange(lab, "BGPPeer", { address: "2001:db8::1", peerAs: "500.65083" });
  });

  test("case 215: a family that a peer does not list is switched off", async () => {
    const lab = await labWith(schema, filtered(PEER));
    expect(await ensure(lab, "BGPPeer", { ...peer, addressFamilies: ["ipv6"] })).toContain(
      "afi-safi-name IPV4_UNICAST enabled false",
    );
    expect(first(lab, "BGPPeer").spec).toMatchObject({ addressFamilies: ["ipv6"] });
  });

  test("case 216: mtu is the IP MTU, and the port's counts the header", async () => {
    const values = { [`${port("Ethernet1")}/config/mtu`]: 1514 };
    await expectNoChange(await labWith(schema, values), "Interface", { name: "Ethernet1", mtu: 1500 });
    const text = await ensure(await labWith(schema, values), "Interface", {
      name: "Ethernet1",
      mtu: 9000,
      ipv4: ["192.0.2.0/31"],
    });
    expect(text).toMatch(/config mtu 9014 .* ipv4 .* mtu 9000/u);
  });

  test("case 217: a switchport gets no routed subinterface", async () => {
    const lab = await labWith(schema, trunk());
    const errors = diagnosticsOf(
      await lab.compile([resource("Interface", "sub", { name: "Ethernet4.7", ipv4: ["192.0.2.0/31"] })]),
    );
    expect(errors.map(({ message }) => message)).toEqual([expect.stringContaining("Ethernet4 is a switchport")]);
  });

  test.each(["DEFAULT", "default", undefined])(
    "case 220: BGP uses the untyped instance %s, else DEFAULT",
    async (name) => {
      const lab = await labWith(
        schema,
        name === undefined ? {} : { [`/network-instances/network-instance[name='${name}']/config/name`]: name },
      );
      await ensure(lab, "BGP", { asn: 65001 });
      expect((await ensure(lab, "BGPPeer", peer)).match(/network-instance \S+/gu)).toEqual([
        `network-instance ${name ?? "DEFAULT"}`,
      ]);
    },
  );

  test("case 220: a service keeps the names that an earlier release gave its instance and static protocol", async () => {
    const lab = await labWith(schema);
    const main = "/network-instances/network-instance[name='default']";
    const protocol = `${main}/protocols/protocol[identifier='openconfig-policy-types:STATIC'][name='STATIC']`;
    await lab.put([
      {
        kind: "definition",
        name: "earlier",
        version: "1",
        rules: [main, protocol].flatMap((path, index) => [
          { path },
          { path: `${path}/config/name`, value: ["default", "STATIC"][index] },
        ]),
      },
      { kind: "service", name: "bgp", definition: "earlier", targets: ["r1"] },
    ]);
    const text = await ensure(lab, "BGP", { asn: 65001, redistribute: ["static"] });
    expect(text).toContain("protocol STATIC STATIC");
    expect(text).not.toMatch(/\bDEFAULT\b/u);
  });

  test("case 215: a family that is added to a filtered peer needs a policy if it would accept all routes", async () => {
    const open = { [`${PEER}/apply-policy/config/default-import-policy`]: "ACCEPT_ROUTE" };
    const lab = await labWith(schema, { ...filtered(PEER), ...open });
    const both = { ...peer, addressFamilies: ["ipv4", "ipv6"] };
    expect(diagnosticsOf(await lab.compile([resource("BGPPeer", "p", both)]))[0]?.message).toContain(
      "give importPolicy",
    );
    await ensure(lab, "BGPPeer", { ...both, importPolicy: "CUST-IN" });
    expect(first(lab, "BGPPeer").spec).toMatchObject({ ...both, importPolicy: "CUST-IN" });
  });

  test("case 215: a peer that states no family loses that of its address when another is listed", async () => {
    const lab = await labWith(schema, { ...process, [`${PEER}/config/peer-as`]: 65100 });
    expect(await ensure(lab, "BGPPeer", { ...peer, addressFamilies: ["ipv6"] })).toContain(
      "IPV4_UNICAST enabled false",
    );
  });

  test("case 210: a second service on a filtered peer does not open it when it is put again", async () => {
    const lab = await labWith(schema, { ...process, ...policy("CUST-IN") });
    await lab.put([resource("BGPPeer", "filter", { ...peer, importPolicy: "CUST-IN" })]);
    await expectNoChange(lab, "BGPPeer", peer);
  });

  test("an interface that is put into a VRF leaves its other instance", async () => {
    const lab = await labWith(schema, {
      [`${port("Ethernet1")}/config/enabled`]: true,
      [`${MAIN}/interfaces/interface[id='uplink']/config/interface`]: "Ethernet1",
    });
    await ensure(lab, "VRF", { name: "red" });
    expect(await ensure(lab, "Interface", { name: "Ethernet1", vrf: "red" })).not.toContain("uplink");
    expect(first(lab, "Interface").spec).toMatchObject({ vrf: "red" });
  });

  test("a reference to subinterface 0 of one port does not keep that of another", async () => {
    const lab = await labWith(schema);
    await lab.put([
      resource("VRF", "red", { name: "red" }),
      resource("Interface", "bound", { name: "Ethernet1", vrf: "red", ipv4: ["192.0.2.0/31"] }),
    ]);
    const before = lab.text();
    await ensure(lab, "Interface", { name: "Loopback0", ipv4: ["192.0.2.9/32"] });
    lab.remove("interface");
    expect(lab.text()).toBe(before);
  });

  test("a syslog server keeps its severity, passes it on to a new one, and has only one", async () => {
    const server = "/system/logging/remote-servers/remote-server[host='192.0.2.4']";
    const selector = "selectors/selector[facility='openconfig-system-logging:ALL'][severity='ERROR']";
    const lab = await labWith(schema, { [`${server}/${selector}/config/severity`]: "ERROR" });
    const servers = [{ address: "192.0.2.4" }, { address: "192.0.2.5" }];
    await ensure(lab, "Syslog", { servers });
    expect(first(lab, "Syslog").spec).toEqual({ servers, severity: "error" });
    expect(await ensure(lab, "Syslog", { servers, severity: "debug" })).not.toContain("ERROR");
  });

  test("discovery does not offer a policy that a BGP service created, unless it was imported", async () => {
    const lab = await labWith(schema, policy("CUST-IN"));
    await ensure(lab, "BGP", { asn: 65001, redistribute: ["connected"] });
    const kinds = ["RoutingPolicy"];
    const { proved, skipped } = await lab.discover({ kinds });
    expect(proved.map(({ name }) => name)).toEqual(["CUST-IN"]);
    expect(skipped).toMatchObject([{ name: "tenure-accept", message: "already owned by service bgp" }]);
    lab.forgetServices();
    await ensure(lab, "BGP", { asn: 65001, redistribute: ["connected"] });
    expect((await lab.discover({ kinds })).proved.map(({ name }) => name)).toEqual(["CUST-IN", "tenure-accept"]);
  });

  test("a value that the kind does not allow is left out, and a peer without an AS is not read", async () => {
    const lab = await labWith(schema, {
      ...process,
      [`${port("Ethernet1")}/config/mtu`]: 0,
      [`${PEER}/config/description`]: "x",
    });
    expect(first(lab, "Interface").spec).toEqual({ name: "Ethernet1", enabled: true, ipv4: [], ipv6: [] });
    expect(lab.read("BGPPeer").unread).toMatchObject([{ name: "10.1.1.2" }]);
  });
});
