/** examples/evpn-frr/routed-tenant.yaml on two leaves with VRFs. The namespaces around each leaf are its host. */
import { expect, onTestFinished, test } from "vitest";
import { commandLine, lacksRouters } from "../support/cli/lab.ts";
import { lacksUml, startUmlRouter } from "../support/cli/uml-router.ts";
import { startSite } from "../support/pipeline-site.ts";

const PATIENCE = { timeout: 120_000, interval: 500 };

async function startLeaf(id) {
  const leaf = await startUmlRouter({
    name: `leaf${id}`,
    ports: ["core", "access"],
    daemons: ["zebra", "bgpd"],
    setup: `ip link add red up type vrf table 10
ip link set access master red
ip link add br-red address 02:00:00:00:00:0${id} up master red type bridge
ip link add vx-red up master br-red type vxlan id 50000 local 10.0.0.${id} dstport 4789 nolearning`,
  });
  onTestFinished(() => leaf.stop());
  await leaf.outside.run("ip", "address", "add", `10.129.${id}.10/24`, "dev", "access");
  await leaf.outside.run("ip", "route", "add", "default", "via", `10.129.${id}.1`);
  return leaf;
}

async function bridgeCore({ outside }, other) {
  await outside.run("ip", "link", "add", "wire", "up", "type", "bridge");
  await outside.run("ip", "link", "set", "core", "master", "wire");
  await outside.run("ip", "link", "set", `to-${other.name}`, "master", "wire");
}

const underlay = (id, peer) => `interface core
 ip address 10.0.0.${id}/24
router bgp 65000
 bgp router-id 10.0.0.${id}
 neighbor 10.0.0.${peer} remote-as 65000
 neighbor 10.0.0.${peer} timers connect 2
 address-family l2vpn evpn
  neighbor 10.0.0.${peer} activate
`;

test.skipIf(lacksRouters || lacksUml)(
  "hosts in two subnets reach each other only while the routed tenant exists",
  { timeout: 360_000 },
  async () => {
    const site = await startSite();
    onTestFinished(() => site.stop());
    const cli = commandLine(site);
    const first = await startLeaf(1);
    const second = await startLeaf(2);
    await first.outside.connect(second.outside);
    await bridgeCore(first, second);
    await bridgeCore(second, first);
    for (const leaf of [first, second]) await cli.add(leaf.name, leaf.port, leaf.login);
    const pings = () => first.outside.reaches("10.129.2.10", "10.129.1.10");

    expect(await cli.apply("load leaf1 @", underlay(1, 2))).toMatch(/^applied/u);
    expect(await cli.apply("load leaf2 @", underlay(2, 1))).toMatch(/^applied/u);
    expect(await pings()).toBe(false);

    expect(await cli.apply("service put examples/evpn-frr/routed-tenant.yaml")).toMatch(/^applied/u);
    await expect.poll(pings, PATIENCE).toBe(true);

    expect(await cli.apply("service remove red")).toMatch(/^applied/u);
    await expect.poll(pings, PATIENCE).toBe(false);
    await cli.ok("drift --all");
  },
);
