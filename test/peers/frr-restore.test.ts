/** A real FRR router dies after manual edits. A blank one gets its last version, by a plan and by pasted text. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { settingsOf } from "../support/cli/frr-goals.ts";
import { startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";

const CONFIG = `configure
interface e1
 ip address 192.0.2.1/30
 ip ospf message-digest-key 1 md5 hidden-ospf
ip prefix-list OWN seq 5 permit 10.0.0.0/8 le 24
route-map OUT permit 10
 match ip address prefix-list OWN
router ospf
 network 192.0.2.0/30 area 0
router bgp 64500
 neighbor UP peer-group
 neighbor UP remote-as 64501
 neighbor 203.0.113.1 peer-group UP
 neighbor 203.0.113.1 password hidden-bgp
 address-family ipv4 unicast
  neighbor UP route-map OUT out`;
const EDITS = ["ip route 10.7.0.0/16 blackhole", "ip prefix-list OWN seq 10 permit 172.16.0.0/12"];

describe.skipIf(lacksRouters)("FRR", { timeout: 180_000 }, () => {
  let site, cli, blank, last;
  const running = async (router) => settingsOf(await router.vtysh("show running-config")).sort();

  async function start() {
    const router = await startFrr("8.4", "r1");
    site.atEnd(() => router.stop());
    return router;
  }

  beforeAll(async () => {
    site = await startSite({ skipsPauses: true });
    cli = commandLine(site);
    const old = await start();
    await old.vtysh(CONFIG);
    await cli.add("r1", old.port, old.login);
    for (const edit of EDITS) {
      await old.vtysh(`configure\n${edit}`);
      expect((await cli.tenure("drift r1")).code).toBe(3);
    }
    last = await running(old);
    await old.stop();
    blank = await start();
  });
  afterAll(() => site.stop());

  test("a blank router is restored with the edits that only drift checks saw", async () => {
    const settings = `--address 127.0.0.1:${blank.port} --credentials file:@ --accept-new-host-key`;
    const [, hostKey] = /(SHA256:\S+)/u.exec(
      await cli.ok(`device probe --provider cli ${settings}`, JSON.stringify(blank.login)),
    );
    await cli.ok(
      `device set r1 ${settings.replace("--accept-new-host-key", `--host-key ${hostKey}`)}`,
      JSON.stringify(blank.login),
    );
    await cli.ok("import r1 --keep-desired");
    expect(await cli.apply("device restore r1 --version 3")).toMatch(/^applied/u);
    expect(await running(blank)).toEqual(last);
    expect(last).toEqual(expect.arrayContaining(EDITS));
    expect(await cli.ok("drift r1")).toContain("in sync");
  });

  test("the export of that version is accepted by a blank router", async () => {
    const text = await cli.ok("show r1 --secrets --version 3");
    const router = await start();
    await router.vtysh(`configure\n${text}`);
    expect(await running(router)).toEqual(last);
  });
});
