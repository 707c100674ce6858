/** A real FRR router is discovered and adopted, also from its saved text, and is then changed in its file. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";
import { followStarter } from "../support/starter-steps.ts";

const CONFIG = `configure
interface e1
 description old-name
 ip address 192.0.2.1/30
 ip ospf message-digest-key 1 md5 hidden-ospf
ip route 10.7.0.0/16 blackhole
access-list MGMT seq 5 permit 198.51.100.0/24
access-list MGMT seq 10 deny any
ip prefix-list OWN seq 5 permit 10.0.0.0/8 le 24
ip prefix-list OWN seq 10 permit 172.16.0.0/12
route-map OUT permit 10
 match ip address prefix-list OWN
route-map OUT deny 20
router ospf
 network 192.0.2.0/30 area 0
router bgp 64500
 neighbor UP peer-group
 neighbor UP remote-as 64501
 neighbor 203.0.113.1 peer-group UP
 neighbor 203.0.113.1 password hidden-bgp
 address-family ipv4 unicast
  neighbor UP route-map OUT out`;

const documentsOf = (text: string): string[] => text.split("---\n").sort();

test.skipIf(lacksRouters)(
  "FRR is adopted without a command, and changed in its file",
  { timeout: 120_000 },
  async () => {
    const site = await startSite({ skipsPauses: true });
    onTestFinished(() => site.stop());
    const cli = commandLine(site);
    const router = await startFrr("8.4", "r1");
    site.atEnd(() => router.stop());
    await router.vtysh(CONFIG);
    const before = await router.vtysh("show running-config");
    await cli.add("r1", router.port, router.login);
    const folder = `${site.folder}/found`;
    const file = `${folder}/devices/r1.yaml`;

    const { skipped, shares } = await cli.plan(`discover r1 --out ${folder}`);
    const text = readFileSync(file, "utf8");
    expect(skipped).toEqual([]);
    expect(shares[0].rest.map(({ reason }) => reason)).toEqual(["secret", "secret"]);
    expect(text).not.toContain("hidden-");
    await cli.ok(`discover --profile frr --from r1=@ --out ${site.folder}/saved`, before);
    expect(documentsOf(readFileSync(`${site.folder}/saved/devices/r1.yaml`, "utf8"))).toEqual(documentsOf(text));

    const adoption = await cli.plan(`service put ${folder} --adopt`);
    expect(adoption.operations).toBe(0);
    expect(await site.apply(adoption)).toMatchObject({ state: "applied" });
    writeFileSync(file, text.replace("old-name", "new-name"));
    expect(await cli.apply(`service put ${folder}`)).toMatch(/^applied/u);
    expect(await router.vtysh("show running-config")).toBe(before.replace("old-name", "new-name"));
  },
);

test.skipIf(lacksRouters)("the steps of a new repository's README work on FRR", { timeout: 120_000 }, async () => {
  const site = await startSite({ skipsPauses: true });
  onTestFinished(() => site.stop());
  const router = await startFrr("8.4", "r1");
  site.atEnd(() => router.stop());
  await router.vtysh(CONFIG.replace("old-name", "spare"));
  const login = `${site.folder}/router-login.json`;
  writeFileSync(login, JSON.stringify(router.login), { mode: 0o600 });
  await followStarter(site, {
    port: router.port,
    credentials: `file:${login}`,
    options: ["--provider", "cli"],
    paste: { lines: "interface e1\n description old-name\n" },
    lacksNtp: true,
    running: () => router.vtysh("show running-config"),
  });
});
