/** Configurations that a real FRR router printed are written and removed without options. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";

const RELEASES = process.env["TENURE_TEST_LONG"] === undefined ? FRR_RELEASES.slice(0, 1) : FRR_RELEASES;
const ODD_LINES = `configure
ip msdp timers 10 40 5
interface e1
 mpls bgp forwarding
router bgp 64500
 neighbor 192.0.2.21 peer-group
 neighbor 192.0.2.22 peer-group
 neighbor 192.0.2.22 remote-as 64501
 neighbor 192.0.2.5 remote-as 64502
 neighbor 192.0.2.5 peer-group 192.0.2.21
pbr-map P seq 1
 strip vlan`;

describe.skipIf(lacksRouters).each(RELEASES)("FRR %s", { timeout: 180_000 }, (release) => {
  let site, cli, router, blank;
  const running = () => router.vtysh("show running-config");
  const replace = (text) => cli.apply("load r1 @ --replace /", text);

  beforeAll(async () => {
    site = await startSite({ skipsPauses: true });
    cli = commandLine(site);
    router = await startFrr(release, "r1", ["zebra", "staticd", "bgpd", "ospf6d", "pimd", "pbrd"]);
    site.atEnd(() => router.stop());
    blank = await running();
    await cli.add("r1", router.port, router.login);
  });
  afterAll(() => site.stop());

  test("lines that look like typing errors are removed and written again", async () => {
    await router.vtysh(release === "10" ? `${ODD_LINES}\n set nexthop blackhole` : ODD_LINES);
    const printed = await running();
    await cli.ok("import r1 --overwrite-desired");
    // The block stays at first, so that each group needs its own command.
    const withoutPeers = `${blank.replace(/^end\s*$/mu, "")}router bgp 64500\n`;
    expect(await replace(withoutPeers)).toMatch(/^applied/u);
    expect(await replace(blank)).toMatch(/^applied/u);
    expect(await running()).toBe(blank);
    expect(await replace(printed)).toMatch(/^applied/u);
    expect(await running()).toBe(printed);
    const typed = await cli.tenure("load r1 @", "router bgp 64500\n neighbor 192.0.2.23 peer-group");
    expect(typed.text).toContain("name the group that the neighbor joins");
  });

  test("an OSPFv3 area keeps its first notation", async () => {
    const inArea = (port, area) =>
      `interface ${port}\n ipv6 ospf6 area ${area}\nrouter ospf6\n ospf6 router-id 192.0.2.1\n`;
    expect(await replace(inArea("e1", "2") + inArea("e2", "3"))).toMatch(/^applied/u);
    expect(await replace(`${inArea("e3", "0.0.0.2")} area 0.0.0.2 nssa`)).toMatch(/^applied/u);
    const before = await running();
    expect(before).toContain(" area 2 nssa");

    // No line shows any more how area 3 was first written.
    expect(await cli.apply("load r1 @", "router ospf6\n area 0.0.0.3 stub")).toMatch(/^aborted: r1 compensated/u);
    expect(await running()).toBe(before);
  });
});
