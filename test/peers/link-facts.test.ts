/** Every model family gives the same link facts for the same settings. */
import { expect, test } from "vitest";
import { readFacts } from "../../analysis/links/read-facts.ts";
import { ADDRESSES, KEYS, OSPF, PEER, searchKeys } from "../support/link-facts.ts";
import { describePeer } from "../support/peer-suite.ts";
import { ciSet, missingSet } from "../support/resources/ci-sets.ts";
import { importedLab } from "../support/resources/imported.ts";
import { resource } from "../support/resources/lab.ts";

describePeer("link facts", missingSet(ciSet("iosxe")), () => {
  test.each([
    ["junos", "et-0/0/1", ["OSPF", "ISIS", "BGP"]],
    ["srlinux", "ethernet-1/1", ["OSPF", "ISIS", "BGP"]],
    ["iosxe", "GigabitEthernet1", ["OSPF", "ISIS", "BGP"]],
    ["openconfig", "Ethernet1", ["BGP"]],
    ["ietf", "eth1", []],
  ])("the kinds of %s give the addresses, adjacencies and peers", async (family, name, protocols) => {
    const interfaces = [{ name, pointToPoint: true }];
    const specs = [
      ["OSPF", { routerId: "192.0.2.1", areas: [{ id: 1, interfaces }] }],
      ["ISIS", { net: "49.0001.0000.0000.0001.00", level: 2, interfaces }],
      ["BGP", { asn: 64_500, routerId: "192.0.2.1" }],
      ["BGPPeer", { address: "10.0.0.2", peerAs: 64_501 }],
    ].filter(([kind]) => protocols.includes(kind.replace("Peer", "")));
    const port = { name, mtu: 1400, ipv4: [ADDRESSES[0]], ipv6: [ADDRESSES[1]] };
    const tree = (await importedLab(family, [["Interface", port], ...specs])).tree();
    const { ports, peers } = readFacts(tree, undefined);
    expect(ports.filter((each) => each.name === name)).toMatchObject([
      {
        enabled: true,
        addresses: ADDRESSES,
        ...(protocols.includes("OSPF") && { ospf: OSPF, mtu: 1400 }),
        ...(protocols.includes("ISIS") && { isis: { levels: [2], areas: ["49.0001"], network: "point-to-point" } }),
      },
    ]);
    expect(peers).toMatchObject(protocols.includes("BGP") ? [PEER] : []);
    expect(searchKeys(tree, undefined)).toEqual(KEYS);
  });

  const ofArea = (value) => ({ path: "/native/router/ospf[id=1]/area[id=1]", value });
  const ofPort = (value) => ({ path: "/native/interface/GigabitEthernet[name=1]/ip/ospf/authentication", value });
  const MD5 = { "message-digest": true };

  test.each([
    [{ areaType: "stub", authentication: "none" }, [ofArea({ stub: {} })]],
    [{ areaType: "normal", authentication: "md5" }, [ofArea({ authentication: MD5 })]],
    [{ authentication: "none" }, [ofArea({ authentication: MD5 }), ofPort({ null: true })]],
    [{ authentication: "key chain" }, [ofPort({ "key-chain": { name: "core" } })]],
  ])("IOS-XE gives %j from the interface and its area", async (ospf, subtrees) => {
    const name = "GigabitEthernet1";
    const lab = await importedLab("iosxe", [
      ["Interface", { name, ipv4: [ADDRESSES[0]] }],
      ["OSPF", { areas: [{ id: 1, interfaces: [{ name }] }] }],
    ]);
    await lab.put([resource("Native", "settings", { subtrees })]);
    expect(readFacts(lab.tree(), undefined).ports).toMatchObject([{ ospf }]);
  });
});
