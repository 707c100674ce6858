/** Failed writes to a real FRR router, through a server. */
import { resolve } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { Shell } from "../../providers/cli/shell.ts";
import { ProviderError } from "../../providers/error.ts";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters, summary } from "../support/cli/lab.ts";
import { openVtysh } from "../support/cli/vtysh-session.ts";
import { startSite } from "../support/pipeline-site.ts";

const RELEASES = process.env["TENURE_TEST_LONG"] === undefined ? FRR_RELEASES.slice(0, 1) : FRR_RELEASES;
const CONFIG = `configure
interface e1
 ip address 192.0.2.1/30
route-map IN permit 10
 match tag 1
route-map OTHER permit 10
router ospf
 network 10.0.0.0/8 area 0
router bgp 64500
 neighbor 203.0.113.1 remote-as 64501
 neighbor 203.0.113.2 remote-as 64502
 address-family ipv4 unicast
  neighbor 203.0.113.1 route-map IN in`;

/** `step` takes the place of each command that matches, and may send it. */
function intercept(pattern, step) {
  const { send } = Shell.prototype;
  vi.spyOn(Shell.prototype, "send").mockImplementation(function (command, expectation) {
    const proceed = () => send.call(this, command, expectation);
    return pattern.test(command ?? "") ? step(proceed, command) : proceed();
  });
}

const lostSession = () => new ProviderError({ code: "Unreachable", message: "the session was lost" });

describe.skipIf(lacksRouters).each(RELEASES)("FRR %s", { timeout: 180_000 }, (release) => {
  const routers = {};
  let site, cli;
  const running = (name) => routers[name].vtysh("show running-config");

  /** Waits for recovery too. */
  async function load(name, text) {
    const options = name === "few" ? " --allow-unmatched-lines --allow-management-path" : "";
    const plan = await cli.plan(`load ${name} @${options}`, text);
    await site.apply(plan);
    const ended = await site.planWhen(plan.plan, ({ outcomes }) => outcomes[0]?.kind !== "unknown");
    return { ...ended.outcomes[0], said: summary(ended), plan: plan.plan };
  }

  beforeAll(async () => {
    site = await startSite({
      exactApprovals: true,
      skipsPauses: true,
      config: { profiles: [resolve("test/support/cli/few-patterns.yaml")] },
    });
    cli = commandLine(site);
    for (const [name, profile] of Object.entries({ full: "frr", few: "few-patterns" })) {
      const router = await startFrr(release, name);
      routers[name] = router;
      site.atEnd(() => router.stop());
      await router.vtysh(CONFIG);
      const saving = name === "few" ? " --no-save" : "";
      await cli.add(name, router.port, router.login, `--provider cli --profile ${profile} --timeout commit=5${saving}`);
    }
  });
  afterEach(() => vi.restoreAllMocks());
  afterAll(() => site.stop());

  test("lines that the router stores elsewhere or in other words are undone", async () => {
    const before = await running("few");
    const { said, undo, warnings } = await load(
      "few",
      `route-map OTHER permit 10
 set community 64500:2 64500:1
ip route 10.8.0.0/16 null0 1
router bgp 64500
 neighbor 203.0.113.1 route-map OTHER in`,
    );
    expect(said, String(warnings)).toMatch(/^aborted: few compensated.*extra line "ip route 10.8.0.0\/16 Null0"/u);
    expect(undo).toContain("  neighbor 203.0.113.1 route-map IN in");
    expect((await load("few", "router ospf\n passive-interface e1")).said).toMatch(/few compensated.*deprecated/u);
    expect(await running("few")).toBe(before);
  });

  test("a default that the router hides is not inverted", async () => {
    const { said, undo } = await load("few", "interface e1\n ip ospf transmit-delay 1");
    expect(said).toMatch(/^aborted: few not-applied.*missing line "interface e1 > ip ospf transmit-delay 1"/u);
    expect(undo).toBeUndefined();
  });

  test("a read decides about unknown output", async () => {
    const refused = await load("few", "interface e1\n ip ospf area 0\nip route 10.9.0.0/16 Null0");
    expect(refused.said).toMatch(/^aborted: few not-applied.*remove all network commands/u);
    const noticed = await load(
      "few",
      "router bgp 64500\n address-family ipv4 unicast\n  neighbor 203.0.113.2 route-map LATER in",
    );
    expect(noticed.kind).toBe("applied");
    expect(noticed.warnings.join()).toContain("does not exist");
  });

  // FRR 10 knows `no link-params`.
  test.runIf(release === "8.4")("an undo goes on after a refused command", async () => {
    const before = await running("few");
    const { said, warnings } = await load(
      "few",
      `interface e1
 no ip address 192.0.2.1/30
interface e2
 ip address 192.0.2.1/30
 link-params
  enable
router ospf
 nonsense 1`,
    );
    expect(said).toMatch(/few compensation-refused.*Not undone: extra line "interface e2 > link-params"/u);
    expect(warnings.join()).toContain('"no link-params" with: % Unknown command');
    expect((await running("few")).replace(/interface e2\n link-params[^!]*!\n/u, "")).toBe(before);
  });

  test("a colleague's lines stay and are named, and the router is not quarantined", async () => {
    const theirs = [" neighbor 203.0.113.2 shutdown", "  network 10.77.0.0/24"];
    const before = (await running("full")).split("\n");
    intercept(/^network/u, async (send) => {
      await routers.full.vtysh(["configure", "router bgp 64500", ...theirs].join("\n"));
      return send();
    });
    const { said, plan } = await load(
      "full",
      "router bgp 64500\n neighbor 203.0.113.2 description transit\n address-family ipv4 unicast\n  network 10.8.0.0/24",
    );
    expect(said).toMatch(/^aborted: full compensated.*did not change this back: .*network 10.77.0.0\/24/u);
    expect((await running("full")).split("\n").sort()).toEqual([...before, ...theirs].sort());
    const shown = (await cli.tenure(`plan show ${plan}`)).text;
    expect(shown).toMatch(/commands of the undo:[^]*no network 10.8.0.0\/24/u);
    expect(shown).not.toContain("tenure-cli:");
    await cli.ok("import full --overwrite-desired");
  });

  test("a temporary copy is removed after a lost session", async () => {
    const before = await running("full");
    const lost = [];
    intercept(/^match /u, async (send, command) => {
      const reply = await send();
      if (lost.push(command) === 1) throw lostSession();
      return reply;
    });
    const { kind, undo } = await load("full", "route-map IN permit 5\n match tag 2\n set metric 5");
    expect(kind).toBe("compensated");
    expect(undo.join("\n")).toMatch(/^no route-map (?!IN )/mu);
    expect(await running("full")).toBe(before);
  });

  test("a change that cut the router off and was removed at its console is not called rolled back", async () => {
    let reads;
    intercept(/^(?:ip ospf passive|show running-config)/u, (send, command) => {
      if (command.startsWith("ip")) reads = 0;
      else if (reads !== undefined && (reads += 1) > 1) throw lostSession();
      return send();
    });
    const plan = await cli.plan("load full @", "interface e1\n ip ospf passive");
    expect(summary(await site.apply(plan))).toMatch(/^partial: full unknown/u);
    await routers.full.vtysh("configure\ninterface e1\n no ip ospf passive");
    vi.restoreAllMocks();
    const ended = await site.planWhen(plan.plan, ({ state }) => state !== "partial");
    expect(summary(ended)).toMatch(/full compensated.*removed out of band/u);
    expect(ended.reason).not.toContain("unknown");
  });
});

describe.skipIf(lacksRouters || !FRR_RELEASES.includes("10"))("mgmtd of FRR 10", { timeout: 180_000 }, () => {
  test("a write that meets another user's lock is undone and names the lock, unless the lock is soon released", async () => {
    const site = await startSite({ exactApprovals: true, skipsPauses: true });
    onTestFinished(() => site.stop());
    const cli = commandLine(site);
    const router = await startFrr("10", "r1", ["zebra", "staticd", "bgpd"]);
    site.atEnd(() => router.stop());
    await router.vtysh("configure\nrouter bgp 64500\n neighbor 203.0.113.1 remote-as 64501");
    await cli.add("r1", router.port, router.login);
    const before = await router.vtysh("show running-config");
    const change = "router bgp 64500\n neighbor 203.0.113.1 description transit\nip route 10.8.0.0/16 Null0";

    const colleague = await openVtysh(router);
    await colleague.send("configure terminal file-lock");
    const said = await cli.apply("load r1 @", change);
    expect(said).toMatch(/^aborted: r1 compensated.*could not lock candidate DS \(another vtysh session/u);
    expect(said).not.toContain("shell.warnings");
    expect(await router.vtysh("show running-config")).toBe(before);

    const { send } = Shell.prototype;
    const spy = vi.spyOn(Shell.prototype, "send").mockImplementation(async function (this: Shell, ...args) {
      const reply = await send.apply(this, args);
      if (reply.output.includes("could not lock")) await colleague.send("end");
      return reply;
    });
    onTestFinished(() => spy.mockRestore());
    expect(await cli.apply("load r1 @", change)).toBe("applied: r1 applied.");
    expect(await router.vtysh("show running-config")).toContain("ip route 10.8.0.0/16 Null0");
    await colleague.close();
  });
});
