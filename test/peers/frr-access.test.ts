/** Management access and soft refreshes on real FRR. SSH reaches r1's loopback over OSPF, through a port forward on r2. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { FrrRouter } from "../../client/demo/frr-router.ts";
import { Shell } from "../../providers/cli/shell.ts";
import { ProviderError } from "../../providers/error.ts";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters, summary } from "../support/cli/lab.ts";
import { lacksUml, startUmlRouter } from "../support/cli/uml-router.ts";
import { openVtysh } from "../support/cli/vtysh-session.ts";
import { eventually } from "../support/eventually.ts";
import { startSite } from "../support/pipeline-site.ts";
import { expectQuiet } from "../support/plan-text.ts";

const IS_LONG = process.env["TENURE_TEST_LONG"] !== undefined;

const routing = (id, peer) => `interface lo
 ip ospf area 0
interface to-r${peer}
 ip ospf network point-to-point
 ip ospf hello-interval 1
 ip ospf dead-interval 40
 ip ospf area 0
router ospf
 timers throttle lsa all 0
 timers lsa min-arrival 0
router bgp 6450${id}
 no bgp ebgp-requires-policy
 no bgp network import-check
 neighbor 10.1.0.${peer} remote-as external
 neighbor 10.1.0.${peer} timers connect 1
 address-family ipv4 unicast`;

/** The second peer never comes up, so each soft refresh also goes to a peer that is down. */
const CUSTOMER_FILTERS = `  neighbor 10.1.0.2 prefix-list CUST in
 neighbor 10.1.0.3 remote-as external
 address-family ipv4 unicast
  neighbor 10.1.0.3 prefix-list CUST in
ip prefix-list CUST seq 5 permit 172.16.1.0/24
ip prefix-list CUST seq 10 permit 172.16.2.0/24`;

const KEEP_PREFIXES = `checks:
  - { check: bgp-prefixes, percent: 100, delay: 3s, settle: 1s, hold: 0s }
`;

async function configure(vtysh, lines) {
  for (const line of ["configure", ...lines.split("\n"), "end"]) await vtysh.send(line);
}

/** The first command that matches gets this answer instead of being sent. */
function failOnce(pattern, answer) {
  const { send } = Shell.prototype;
  const spy = vi.spyOn(Shell.prototype, "send").mockImplementation(function (command, expectation) {
    if (!pattern.test(command ?? "")) return send.call(this, command, expectation);
    spy.mockRestore();
    return answer();
  });
  onTestFinished(() => spy.mockRestore());
}

/** The addresses are set outside FRR. The link `customer` carries only BGP. */
function addAddresses(router, id, peer) {
  const script = `ip link add customer link to-r${peer} up type macvlan
ip address add 192.0.2.${id}/32 dev lo
ip address add 10.0.0.${id}/24 dev to-r${peer}
ip address add 10.1.0.${id}/24 dev customer`;
  return router.run("sh", "-ec", script);
}

describe.skipIf(lacksRouters).each(IS_LONG ? FRR_RELEASES : ["8.4"])("FRR %s", { timeout: 240_000 }, (release) => {
  let site, cli, checks, r1, r2, console1, console2, forward;
  let source = "192.0.2.2";
  let tunnelEnd;
  const show = async (command) => (await console1.send(`show ${command}`)).output;
  const accepts = (count) =>
    eventually(`${count} prefixes`, async () => (await show("bgp neighbors")).match(` ${count} accepted`)?.[0]);
  const load = async (lines, options = "") =>
    (await cli.tenure(`load r1 @ --no-check${options}`, lines)).text.replace(/\s+/gu, " ");

  beforeAll(async () => {
    site = await startSite();
    cli = commandLine(site);
    checks = join(site.folder, "checks.yaml");
    writeFileSync(checks, KEEP_PREFIXES);
    r1 = await startFrr(release, "r1");
    r2 = await FrrRouter.start("r2", ["zebra", "ospfd", "bgpd"]);
    await r1.connect(r2);
    await addAddresses(r1, 1, 2);
    await addAddresses(r2, 2, 1);
    console1 = await openVtysh(r1);
    console2 = await openVtysh(r2);
    await configure(console1, `${routing(1, 2)}\n${CUSTOMER_FILTERS}`);
    await configure(console2, `${routing(2, 1)}\nnetwork 172.16.1.0/24\nnetwork 172.16.2.0/24\nnetwork 172.16.3.0/24`);
    await r1.run("/usr/sbin/sshd", "-f", "/run/sshd_config", "-o", "PidFile=none");
    await eventually("OSPF routes", async () => (await r2.reaches("192.0.2.1", source)) || undefined);
    forward = createServer({ noDelay: true }, (socket) => {
      const relay =
        tunnelEnd === undefined
          ? r2.spawn("socat", "-", `TCP:192.0.2.1:22,nodelay,bind=${source}`)
          : r1.spawn("socat", "-", `TCP:${tunnelEnd}:22,nodelay`);
      socket.pipe(relay.stdin).on("error", () => socket.destroy());
      relay.stdout.pipe(socket).on("error", () => relay.stdin.end());
    });
    await once(forward.listen(0, "127.0.0.1"), "listening");
    await cli.add("r1", forward.address().port, r1.login);
    await accepts(2);
  }, 240_000);

  afterAll(async () => {
    forward?.close();
    await Promise.all([console1?.close(), console2?.close()]);
    await Promise.all([site?.stop(), r1?.stop(), r2?.stop()]);
  });

  test("a new description fits in ten lines and has no warning", async () => {
    expectQuiet(await cli.ok("load r1 @", "interface to-r2\n description core"), "description core");
    expectQuiet(await cli.ok(["set", "r1", "interface to-r2 description", "core"]), "description core");
  });

  test("a passive uplink needs the management option", async () => {
    const refusal = await load("interface to-r2\n ip ospf passive");
    expect(refusal).toContain("session from 192.0.2.2 returns through to-r2 (ospf route 192.0.2.2/32)");
    expect(refusal).toContain("--allow-management-path");
  });

  test.runIf(IS_LONG)("the last login on a read-only disk is not taken for the session's", async () => {
    await r1.run("mount", "--bind", "-o", "ro", "/var/log/lastlog", "/var/log/lastlog");
    onTestFinished(() => r1.run("umount", "/var/log/lastlog"));
    expect(await load("interface to-r2\n ip ospf passive")).toMatch(/does not report.*--allow-management-path/u);
  });

  test("a forward that ends on the router has an unknown path", async () => {
    onTestFinished(() => {
      tunnelEnd = undefined;
    });
    const passive = "interface to-r2\n ip ospf passive";
    tunnelEnd = "192.0.2.1";
    expect(await load(passive)).toMatch(/tunnel.*managementSource.*--allow-management-path/u);
    tunnelEnd = "127.0.0.1";
    expect(await load(passive)).toMatch(/Warning.*tunnel.*managementSource.*To approve/u);
    expect(await load("interface to-r2\n description core")).not.toMatch(/management|Tenure's session/u);
  });

  test("no option allows a gap in the session's own adjacency", async () => {
    const text = await load("interface to-r2\n ip ospf area 1", " --allow-management-path");
    expect(text).toContain("Split the plan");
  });

  test("a prefix that is added to a customer's list is accepted, without a warning about access", async () => {
    const plan = await cli.plan("load r1 @", "ip prefix-list CUST seq 15 permit 172.16.3.0/24");
    const shown = await cli.ok(`plan show ${plan.plan}`);
    expect(shown).toContain("used by peer 10.1.0.2 (ipv4 in), peer 10.1.0.3 (ipv4 in)\n  now accepts 172.16.3.0/24");
    expect(shown).toContain("do clear bgp ipv4 unicast 10.1.0.2 soft in");
    expect(shown).not.toMatch(/management|Tenure's session/u);
    expect(summary(await site.apply(plan))).toBe("applied: r1 applied.");
    await accepts(3);
  });

  test("lost prefixes fail the check, and the undo brings them back", async () => {
    const outcome = await cli.apply(
      `load r1 @ --no-check --checks ${checks}`,
      "ip prefix-list CUST seq 1 deny 172.16.2.0/24",
    );
    expect(outcome).toMatch(/r1 compensated.*had 3 accepted prefixes \(IPv4 Unicast\) and has 2/u);
    await accepts(3);
    expect(await show("bgp neighbors")).toContain("Connections established 1; dropped 0");
  });

  test("an outcome names the refresh that a lost session did not send", async () => {
    failOnce(/^do clear/u, () => Promise.reject(new ProviderError({ code: "Unreachable", message: "lost" })));
    const { outcomes } = await site.apply(
      await cli.plan("load r1 @", "ip prefix-list CUST seq 20 permit 172.16.4.0/24"),
    );
    expect(outcomes[0].warnings.join("\n")).toMatch(/may not be in effect.*clear bgp ipv4 unicast 10.1.0.2 soft in/u);
  });

  test("an undo that is interrupted after the list is restored still sends the refresh", async () => {
    const lines = "ip prefix-list CUST seq 1 deny 172.16.2.0/24\nip prefix-list UNUSED seq 5 permit any";
    failOnce(/^no ip prefix-list UNUSED/u, async () => ({ output: "% Configuration failed", prompt: "r1(config)#" }));
    const { outcomes } = await site.apply(await cli.plan(`load r1 @ --no-check --checks ${checks}`, lines));
    expect(outcomes[0].undo.join("\n")).toMatch(/^no ip prefix-list CUST .*\nno ip prefix-list UNUSED .*\ndo clear/u);
    await accepts(3);
    await configure(console1, "no ip prefix-list UNUSED");
    await cli.ok("device resolve r1");
  });

  test("a primary address is removed only if the router keeps the secondary one", async () => {
    await cli.apply("load r1 @", "interface customer\n ip address 10.2.0.1/24\n ip address 10.2.0.2/24");
    const removal = "interface customer\n no ip address 10.2.0.1/24";
    expect(await load(removal)).toContain("may also delete 10.2.0.2/24");
    await r1.run("sh", "-c", "echo 1 >/proc/sys/net/ipv4/conf/all/promote_secondaries");
    await cli.ok("device set r1 --provider-option promoteSecondaries=true");
    expect(await cli.apply("load r1 @", removal)).toBe("applied: r1 applied.");
    expect(await r1.run("ip", "address", "show", "customer")).toContain("10.2.0.2/24");
  });

  test("nothing is sent if the session has moved to the changed peer since the plan was made", async () => {
    const plan = await cli.plan("load r1 @ --no-check", "router bgp 64501\n neighbor 10.1.0.2 shutdown");
    source = "172.16.1.1";
    await r2.run("ip", "address", "add", `${source}/32`, "dev", "customer");
    expect(summary(await site.apply(plan))).toContain("returns through customer (bgp route 172.16.1.0/24)");
    expect(await show("running-config")).not.toContain("shutdown");
  });

  test.runIf(IS_LONG)("without the login's source the guard stays on, until the source is stated", async () => {
    await r1.run("rm", "/var/log/lastlog");
    for (const lines of ["interface to-r2\n ip ospf passive", "ip route 172.16.2.0/25 Null0"])
      expect(await load(lines)).toMatch(/unknown path.*--allow-management-path/u);
    expect(await load("router bgp 64501\n neighbor 10.1.0.9 remote-as 64509")).toContain("To approve");
    await cli.ok(`device set r1 --provider-option managementSource=${source}`);
    expect(await load("ip route 172.16.2.0/25 Null0")).toContain("To approve");
    expect(await load("ip route 172.16.1.0/25 Null0")).toContain("--allow-management-path");
  });
});

test.runIf(IS_LONG && !lacksRouters && !lacksUml)(
  "a session in a VRF guards only that VRF",
  { timeout: 240_000 },
  async () => {
    const site = await startSite();
    onTestFinished(() => site.stop());
    const setup = `ip link add oob up type vrf table 10
ip link set mgmt master oob
echo 1 >/proc/sys/net/ipv4/tcp_l3mdev_accept`;
    const router = await startUmlRouter({ name: "r1", ports: [], daemons: ["zebra", "staticd"], setup });
    onTestFinished(() => router.stop());
    const cli = commandLine(site);
    await cli.add("r1", router.port, router.login);
    expect((await cli.tenure("load r1 @", "vrf oob\n ip route 198.18.0.1/32 Null0")).text).toContain(
      "returns through mgmt",
    );
    expect(await cli.apply("load r1 @", "ip route 198.18.0.1/32 Null0")).toBe("applied: r1 applied.");
  },
);
