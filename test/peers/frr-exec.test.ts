/** `tenure exec` and the ping check on two real FRR routers behind OpenSSH. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { commandLine, lacksRouters } from "../support/cli/lab.ts";
import { startLongNamed } from "../support/cli/long-names.ts";
import { startSite } from "../support/pipeline-site.ts";

const SECRET = "s3ssion-text";

describe.skipIf(lacksRouters)("commands on FRR", { timeout: 180_000 }, () => {
  let site, cli, r1, r2;
  const exec = (devices: string, command: string) => cli.tenure(["exec", devices, command]);

  beforeAll(async () => {
    site = await startSite({ skipsPauses: true });
    cli = commandLine(site);
    [r1, r2] = await Promise.all(["r1", "r2"].map((name) => startLongNamed("8.4", name)));
    await r1.connect(r2);
    await r1.vtysh(
      `configure\ninterface to-r2\nip address 198.51.100.1/30\nip ospf message-digest-key 1 md5 ${SECRET}`,
    );
    await r1.vtysh("configure\nip route 192.0.2.0/24 198.51.100.2");
    await r2.vtysh("configure\ninterface to-r1\nip address 198.51.100.2/30\ninterface lo\nip address 192.0.2.2/32");
    for (const router of [r1, r2]) await cli.add(router.name, router.port, router.login);
  });
  afterAll(() => Promise.all([site, r1, r2].map((each) => each?.stop())));

  test("equal answers are printed once, a secret is hidden, and a refusal is an error", async () => {
    expect((await exec("r1,r2", "sh daemons")).out).toMatch(/^r1, r2:\n .*zebra.*\n$/u);
    const { out } = await exec("r1", "sh run | section ^interface to-r2");
    expect(out).toContain("\n   ip address 198.51.100.1/30\n   ip ospf message-digest-key 1 md5 (secret)");
    expect(await exec("r1", "show ip route nonsense")).toMatchObject({
      code: 1,
      text: expect.stringContaining('error: r1: the device refused "show ip route nonsense": % Unknown command'),
    });
  });

  test("a ping ends, although vtysh gives it no count", async () => {
    const [reached, lost, noRoute] = await Promise.all(
      ["192.0.2.2", "192.0.2.9", "2001:db8::1"].map((address) => exec("r1", `ping ${address}`)),
    );
    expect(reached).toMatchObject({ code: 0, out: expect.stringMatching(/transmitted, [1-9] received/u) });
    expect(lost).toMatchObject({ code: 3, out: expect.stringContaining("transmitted, 0 received") });
    expect(noRoute).toMatchObject({ code: 3, out: expect.stringContaining("unreachable") });
  });

  test("a change is undone if its ping gets no reply", async () => {
    const load =
      "load r1 @ --check ping=192.0.2.2 --expect-loss 192.0.2.0/24 --check-delay 0s --settle 0s --check-hold 0s";
    expect(await cli.apply(load, "interface lo\n description spare")).toMatch(/^applied/u);
    expect(await cli.apply(load, "no ip route 192.0.2.0/24 198.51.100.2")).toMatch(/ping 192\.0\.2\.2 .*unreachable/u);
    expect(await r1.reaches("192.0.2.2", "198.51.100.1")).toBe(true);
  });
});
