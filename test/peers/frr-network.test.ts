/** The pipeline on three real FRR routers behind OpenSSH. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { commandLine, lacksRouters, linesService, summary } from "../support/cli/lab.ts";
import { startLongNamed } from "../support/cli/long-names.ts";
import { eventually } from "../support/eventually.ts";
import { startNetconfd } from "../support/netconfd.ts";
import { startSite } from "../support/pipeline-site.ts";

const LOG = "/var/tmp/commands.log";
const EQUAL_LINES = `interface lo
 description spare
interface to-r2
 description spare
route-map OUT permit 10
router bgp 64500
 neighbor 203.0.113.1 remote-as 64510
 neighbor 203.0.113.1 description transit
 neighbor 203.0.113.2 remote-as 64510
 neighbor 203.0.113.2 description transit
 address-family ipv4 unicast
  neighbor 203.0.113.1 route-map OUT out
  neighbor 203.0.113.2 route-map OUT out`;
const FROM_BOTH = `interface lo
 no description
interface to-r2
 no description
router bgp 64500
 no neighbor 203.0.113.1 description transit
 no neighbor 203.0.113.2 description transit`;
const FROM_ONE = `interface lo
 no description
interface to-r2
 ip address 203.0.113.9/30
router bgp 64500
 address-family ipv4 unicast
  no neighbor 203.0.113.1 route-map OUT out`;

/** The commands of configuration mode, without `end`. vtysh hands each to its daemons in turn, and each of them logs it. */
function loggedCommands(log: string): readonly string[] {
  const commands: { text: string; daemons: Set<string> }[] = [];
  for (const [, daemon, text] of log.matchAll(/ (\w+): .*@\(config[^)]*\)# (.*)/gu)) {
    const last = commands.at(-1);
    if (last?.text === text && !last.daemons.has(daemon)) last.daemons.add(daemon);
    else commands.push({ text, daemons: new Set([daemon]) });
  }
  return commands.map(({ text }) => text).filter((text) => text !== "end");
}

describe.skipIf(lacksRouters)("three FRR routers", { timeout: 180_000 }, () => {
  let site, cli, r1, r2, r3;
  const running = async (router) =>
    (await router.vtysh("show running-config")).replace(/^interface .*\nexit\n!\n/gmu, "");
  const pings = () =>
    eventually("a ping from r1 to r3", async () => (await r1.reaches("192.0.2.3", "192.0.2.1")) || undefined);

  beforeAll(async () => {
    site = await startSite({ engine: "temporal", transaction: { confirmWindow: 120, heartbeatTimeout: 5 } });
    cli = commandLine(site);
    [r1, r2, r3] = await Promise.all(["r1", "r2", "r3"].map((name) => startLongNamed("8.4", name)));
    await r1.connect(r2);
    await r2.connect(r3);
    await r1.vtysh("configure\ninterface to-r2\ndescription by hand\nip ospf retransmit-interval 3");
    for (const router of [r1, r2, r3]) await cli.add(router.name, router.port, router.login);
  });
  afterAll(() => Promise.all([site, r1, r2, r3].map((each) => each?.stop())));

  test("a service brings up OSPF and eBGP, and a ping crosses the routers", async () => {
    expect(await site.show("r1")).toMatchObject({ profile: { name: "frr" }, commitClass: "direct" });
    expect(await r1.reaches("192.0.2.3", "192.0.2.1")).toBe(false);
    expect(await cli.apply("service put examples/routers/backbone.yaml")).toBe(
      "applied: r1 applied, r2 applied, r3 applied.",
    );
    await pings();
    expect(await r3.run("cat", "/etc/frr/frr.conf")).toContain("router bgp 64501");
    await cli.ok("drift --all");
  });

  test("an AS number that the peer does not expect is refused", async () => {
    const before = await running(r2);
    const { code, text } = await cli.tenure("load r2 examples/routers/wrong-as.cfg");
    expect([code, text]).toEqual([1, expect.stringContaining("r3 would expect AS 64500, but r2 is in AS 64511")]);
    expect(await running(r2)).toBe(before);
  });

  test("a change that breaks BGP is undone by its check, and the ping returns", async () => {
    const before = await running(r2);
    expect(
      await cli.apply("load r2 examples/routers/ttl-security.cfg --checks examples/routers/bgp-check.yaml"),
    ).toMatch(/^aborted: r2 compensated.*198\.51\.100\.6: established/u);
    expect(await running(r2)).toBe(before);
    await pings();
    expect(await cli.ok("state r2 /status/interface[name=to-r3]/state")).toMatch(/\bup\b/u);
  });

  describe("state before and after", () => {
    const CHECKED = "--check state --check-delay 2s --settle 3s --check-hold 3s";
    const WRONG_AREA = "interface to-r1\n no ip ospf area 0\n ip ospf area 1";
    // Planning sees no metrics, so only the check can tell that no route has this one.
    const FILTER = `route-map NONE permit 10
 match metric 999
router bgp 64500
 address-family ipv4 unicast
  neighbor 198.51.100.6 route-map NONE out`;
    let healthy;
    const applied = async (line, text) => {
      const plan = await site.apply(await cli.plan(line, text));
      return { state: plan.state, shown: await cli.ok(`plan show ${plan.plan}`) };
    };
    const recovers = () =>
      eventually("the earlier state", async () => (await cli.tenure(`state diff ${healthy}`)).code === 0 || undefined, {
        pauseMs: 2_000,
      });

    test("a snapshot has the neighbors, prefixes and routes", async () => {
      const { snapshot, devices } = await eventually(
        "the routes of r1 on r3",
        async () => {
          const taken = JSON.parse(await cli.ok("state snapshot r1 r2 r3 --json"));
          const received = taken.devices[2].tables.find(({ name }) => name === "bgp-received");
          return received.rows?.[0]?.value === 3 ? taken : undefined;
        },
        { pauseMs: 2_000 },
      );
      healthy = snapshot;
      const rows = devices[1].tables.flatMap(({ name, rows = [] }) =>
        rows.map(({ key, value }) => `${name} ${key} ${value}`),
      );
      expect(rows).toEqual(
        expect.arrayContaining([
          "interfaces to-r1 up",
          "bgp 198.51.100.6 established",
          "bgp-received 198.51.100.6 (ipv4 unicast) 2",
          "bgp-sent 198.51.100.6 (ipv4 unicast) 4",
          "ospf 192.0.2.1 on to-r1 full",
          "routes ebgp (ipv4) 1",
        ]),
      );
      expect(devices[1].tables.filter(({ problem }) => problem).map(({ name }) => name)).toEqual(["lldp"]);
    });

    test("a harmless change shows no difference", async () => {
      const { state, shown } = await applied(
        `load r3 @ ${CHECKED} --witness r2`,
        "interface to-r2\n description uplink",
      );
      expect(state).toBe("applied");
      expect(shown).toContain("state before and after: no difference in interfaces, BGP, prefixes received");
      expect(shown).toMatch(/witness r2 before and after: no difference in .*OSPF/u);
    });

    test("a filter that empties a neighbor's table is shown and undone", async () => {
      const before = await running(r2);
      const { state, shown } = await applied(`load r2 @ ${CHECKED} --check-hold 15s --witness r3`, FILTER);
      expect(state).toBe("aborted");
      expect(shown).toMatch(/lost: advertisement of \S+ to 198\.51\.100\.6\n/u);
      expect(shown).toMatch(/witness r3 before and after: .*\n +lost: route to /u);
      expect(await running(r2)).toBe(before);
      await recovers();
    });

    test("a wrong OSPF area is refused", async () => {
      const { code, text } = await cli.tenure("load r2 @", WRONG_AREA);
      expect([code, text]).toEqual([1, expect.stringContaining("OSPF area 0.0.0.1, but r1 to-r2 has 0.0.0.0")]);
    });

    test("a lost OSPF neighbor is shown and undone", async () => {
      const before = await running(r2);
      const { state, shown } = await applied(`load r2 @ ${CHECKED}`, "interface to-r1\n no ip address 198.51.100.2/30");
      expect(state).toBe("aborted");
      expect(shown).toContain("lost: OSPF neighbor 192.0.2.1 on to-r1: full -> absent");
      expect(await running(r2)).toBe(before);
    });
  });

  test("a plan over FRR and netconfd in which FRR refuses leaves both as they were", async () => {
    const peer = await startNetconfd();
    site.atEnd(() => peer.stop());
    const login = JSON.stringify({ username: peer.user, key: peer.privateKey });
    await cli.ok(`device add yang --address 127.0.0.1:${peer.port} --credentials file:@ --accept-new-host-key`, login);
    await cli.ok("import yang --allow-empty");
    const before = await running(r3);
    const rules = [
      { when: "device == 'r3'", lines: "interface lo\n description new\n unheard-of 1" },
      {
        when: "device == 'yang'",
        path: "/ietf-interfaces:interfaces/interface[name='e9']/type",
        value: "iana-if-type:ethernetCsmacd",
      },
    ];
    expect(
      await cli.apply(
        "service put @ --allow-unmatched-lines --allow-management-path",
        linesService("both", "r3, yang", rules),
      ),
    ).toMatch(/^aborted: r3 compensated, yang rolled-back/u);
    expect(await running(r3)).toBe(before);
    await cli.ok("drift r3 yang");
  });

  test("a worker that is killed in mid-write ends with a true outcome", async () => {
    await cli.ok("device set r3 --timeout commit=10");
    const before = await running(r3);
    const text = Array.from({ length: 250 }, (_, at) => `ip route 10.8.${at}.0/24 blackhole`).join("\n");
    const plan = await cli.plan("load r3 @", text);
    // The stopped daemon holds the write after its first commands.
    const first = r3.run(
      "sh",
      "-c",
      "for n in $(seq 2000); do ip route | grep -q 10.8.0 && break; sleep 0.01; done; kill -STOP $(cat /run/frr/staticd.pid)",
    );
    await site.approve(plan);
    await first;
    await site.worker().kill();
    await r3.run("sh", "-c", "kill -CONT $(cat /run/frr/staticd.pid)");
    const count = (await running(r3)).match(/ip route 10\.8/gu).length;
    await site.restart();
    const ended = await site.planWhen(
      plan.plan,
      ({ state, outcomes }) => state !== "applying" && outcomes[0]?.kind !== "unknown",
    );
    expect(count).toBeLessThan(250);
    expect(summary(ended)).toMatch(/^aborted: r3 compensated/u);
    expect(await running(r3)).toBe(before);
  });

  test("removing the service leaves what was there before", async () => {
    expect(await cli.apply("service remove backbone --no-check")).toMatch(/^applied/u);
    expect(await running(r1)).toContain("interface to-r2\n description by hand\n ip ospf retransmit-interval 3\nexit");
    expect(await running(r2)).not.toMatch(/router|interface/u);
    expect(await cli.apply("load r1 @", "interface lo\n description x")).toMatch(/^applied/u);
    expect(await cli.apply("load r1 @", "interface lo\n no description")).toMatch(/^applied/u);
    await cli.ok("drift r1 r2 r3");
  });

  test.for([
    ["from both", "r1", FROM_BOTH, 4],
    ["from one of two", "r3", FROM_ONE, 2],
  ])(
    "removing an equal line %s ports and neighbors logs exactly the approved commands",
    async ([, name, lines, removals]) => {
      const router = { r1, r3 }[name];
      await router.vtysh(`configure\n${EQUAL_LINES}\nend\nconfigure\nlog file ${LOG}\nlog commands`);
      await cli.ok(`import ${name} --overwrite-desired`);
      const earlier = await router.run("cat", LOG);
      const plan = await cli.plan(`load ${name} @`, lines);
      const listed = (await site.section(plan, name)).cli.commands.map((each) => each.trim());
      expect(listed.filter((each) => each.startsWith("no "))).toHaveLength(removals);
      expect(summary(await site.apply(plan))).toBe(`applied: ${name} applied.`);
      const log = await router.run("cat", LOG);
      expect(loggedCommands(log.slice(earlier.length))).toEqual(listed);
    },
  );

  test("a stopped daemon is neither drift nor imported", async () => {
    await cli.apply("load r2 @", "router bgp 64500\n neighbor 10.0.0.1 remote-as 1");
    const goal = await site.goal("r2");
    await r2.run("sh", "-c", "kill -KILL $(cat /run/frr/bgpd.pid)");
    for (const line of ["device set r2", "drift r2", "import r2"])
      expect(await cli.tenure(line)).toMatchObject({ code: 1, text: expect.stringContaining("not running: bgpd") });
    expect(await site.goal("r2")).toBe(goal);
    await cli.ok("device set r2 --provider-option disabledDaemons=bgpd");
    await cli.ok("import r2 --overwrite-desired");
    expect(await site.goal("r2")).not.toContain("64500");
  });
});
