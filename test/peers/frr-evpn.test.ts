/** examples/evpn-frr on a real spine and two leaves, each with a host. */
import { expect, onTestFinished, test } from "vitest";
import { FrrRouter } from "../../client/demo/frr-router.ts";
import { commandLine, lacksRouters } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";

test.skipIf(lacksRouters)(
  "hosts reach each other over EVPN only while the tenant exists",
  { timeout: 240_000 },
  async () => {
    const site = await startSite();
    const routers = await Promise.all(
      ["spine1", "leaf1", "leaf2"].map((name) => FrrRouter.start(name, ["zebra", "isisd", "bgpd"])),
    );
    const hosts = await Promise.all(["h1", "h2"].map((name) => FrrRouter.start(name, [])));
    onTestFinished(() => Promise.all([site, ...routers, ...hosts].map((each) => each.stop())));
    const [cli, [spine, ...leaves]] = [commandLine(site), routers];
    for (const [at, leaf] of leaves.entries()) {
      await leaf.connect(spine);
      await leaf.connect(hosts[at]);
      await hosts[at].run("ip", "address", "add", `10.128.0.1${at}/24`, "dev", `to-${leaf.name}`);
      for (const command of [
        "add br100 up type bridge",
        `add vx100 up master br100 type vxlan id 10000 local 10.0.0.2${at + 1} dstport 4789 nolearning`,
        `set to-${hosts[at].name} master br100`,
      ])
        await leaf.run("ip", "link", ...command.split(" "));
    }
    for (const router of routers) await cli.add(router.name, router.port, router.login);
    const pings = () => hosts[0].reaches("10.128.0.11", "10.128.0.10");
    const underlay = () => leaves[0].reaches("10.0.0.22", "10.0.0.21");
    const patience = { timeout: 120_000, interval: 500 };

    expect(await cli.apply("service put examples/evpn-frr/fabric.yaml examples/evpn/pools.yaml")).toMatch(/^applied/u);
    await expect.poll(underlay, patience).toBe(true);
    await expect
      .poll(async () => (await spine.vtysh("show bgp neighbors")).match(/= Established/gu)?.length, patience)
      .toBe(2);
    expect(await pings()).toBe(false);

    expect(await cli.apply("service put examples/evpn-frr/tenant.yaml")).toMatch(/^applied/u);
    await expect.poll(pings, patience).toBe(true);

    expect(await cli.apply("service remove blue")).toMatch(/^applied/u);
    await expect.poll(pings, patience).toBe(false);
    expect(await underlay()).toBe(true);
    await cli.ok("drift --all");
  },
);
