/** State checks on real FRR routers, against a judge that asks the routers itself. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { edgeChanges } from "../support/cli/edge-changes.ts";
import {
  CUSTOMERS,
  OURS,
  PEERS,
  PRIVATE,
  ROUTERS,
  THEIRS,
  UNICAST,
  startEdgeNetwork,
} from "../support/cli/edge-network.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";
import { CONFIRM, UNDRAIN, procedureLab } from "../support/procedure-lab.ts";
import { runCount, testSeed } from "../support/seed.ts";

const CHANGES = await edgeChanges(testSeed(), runCount(4, 60));
/** The routers' timers are at most 3 s. */
const TIMING = "--check-delay 4s --settle 6s --check-hold 4s";
const CHECK = { check: "state", delay: "2s", settle: "6s" };
const DRAIN = [{ name: "drain", load: { text: "router bgp 64500\n bgp graceful-shutdown\n" } }, { wait: "2s" }];
/** A procedure on both edges makes six checked changes and four more checks. */
const PATIENT = { limitMs: 400_000 };

const without = (facts, others) => facts.filter((fact) => !others.includes(fact));

describe.skipIf(lacksRouters)("checked changes on two FRR edges", { timeout: 2 * PATIENT.limitMs }, () => {
  const started = [];
  const verdicts = [];
  let site, lab, network;

  beforeAll(async () => {
    site = await startSite({ exactApprovals: true, transaction: {} });
    lab = procedureLab(site);
    network = await startEdgeNetwork((router) => started.push(router));
    for (const { name, port, login } of started)
      await lab.add(name, port, login, "--provider cli --provider-option managementSource=127.0.0.1");
  }, 300_000);
  afterAll(() => Promise.all([site, ...started].map((each) => each?.stop())));
  beforeEach(() => network.recovered());

  const applied = async (line, text) => site.apply(await lab.plan(line, text), PATIENT);
  const witnesses = (edge) => ROUTERS.flatMap((name) => (name === edge ? [] : ["--witness", name])).join(" ");

  test.for(CHANGES)(
    "$name on $edge is applied only if it loses nothing, and is reverted",
    async (change, { annotate }) => {
      const { name, edge, text } = change;
      const checked = `--check state ${witnesses(edge)} ${TIMING}`;
      const tried = await applied(`load ${edge} @ ${checked}`, text).catch((error) => {
        if (!error.message.includes("--expect-loss")) throw error;
        return { state: "refused", reason: error.message };
      });
      const isApplied = tried.state === "applied";
      // The judge needs to see a change that the check has undone.
      if (!isApplied) await network.recovered();
      const stated =
        tried.state === "refused" ? [...new Set(tried.reason.match(/ --expect-loss [^\s"]+/gu))].join("") : "";
      const made = isApplied
        ? tried
        : await applied(
            `load ${edge} @ --no-check --report-state ${witnesses(edge)} --check-delay 0s --settle 0s${stated}`,
            text,
          );
      expect(made.state).toBe("applied");
      const lost = without(network.healthy, await network.settled());
      verdicts.push({ name, isApplied, isHarmful: lost.length > 0, reason: tried.reason });
      const deadPings = lost.length > 0 ? [] : await network.deadPings();
      await annotate(
        `${tried.state}; ${lost.length} lost; dead pings without a loss: ${deadPings.join(" ") || "none"}`,
      );

      const reverted = await applied(`plan revert ${made.plan} ${checked}`);
      expect([reverted.state, reverted.reason]).toEqual(["applied", undefined]);
      expect(isApplied ? lost : []).toEqual([]);
    },
  );

  test("at most one harmless change was stopped", async ({ annotate }) => {
    const stopped = verdicts.filter(({ isApplied, isHarmful }) => !isApplied && !isHarmful);
    const harmful = verdicts.filter(({ isHarmful }) => isHarmful);
    await annotate(`${verdicts.length} changes, ${harmful.length} harmful, ${stopped.length} harmless ones stopped`);
    expect(verdicts).toHaveLength(CHANGES.length);
    expect(stopped.length, JSON.stringify(stopped)).toBeLessThanOrEqual(1);
  });

  const drained = (text, ...more) => [
    ...DRAIN,
    { load: { text } },
    { ...CHECK, witnesses: ["isp"] },
    UNDRAIN,
    ...more,
    CHECK,
  ];

  test("a procedure that would withdraw one prefix of nine is refused", async () => {
    const steps = drained(`ip prefix-list OURS seq 2 deny ${OURS[0]}\n`);
    expect(await lab.refusal({ each: ["e1", "e2"], onFailure: "revert", steps })).toContain(
      `e1 would stop advertising ${OURS[0]} to ${PEERS.e1.isp}`,
    );
  });

  test("the revert of a procedure withdraws the prefix that it has added, and undrains", async () => {
    const text = `ip prefix-list OURS seq 3 permit ${PRIVATE}\nrouter bgp 64500\n ${UNICAST}\n  network ${PRIVATE}\n`;
    const { plan, state } = await site.apply(await lab.create({ each: ["e1", "e2"], steps: drained(text) }), PATIENT);
    expect(state).toBe("applied");
    const reverted = await applied(`plan revert ${plan}`);
    expect([reverted.state, reverted.reason]).toEqual(["applied", undefined]);
  });

  test("by default, a loss on a neighbor undoes the change, and a predicted one is refused", async () => {
    const slip = await applied("load e1 @ --settle 5s", "interface lo\n no ip ospf area 0\n");
    expect([slip.state, slip.reason]).toEqual([
      "aborted",
      expect.stringMatching(/(?:core|e2): route to 10\.255\.0\.1\/32|BGP session/u),
    ]);
    await network.recovered();
    const refusal = async (text) => (await lab.tenure("load e1 @", text)).text;
    expect(await refusal(`router bgp 64500\n no neighbor ${PEERS.e1.customer}\n`)).toContain(
      `would lose ${CUSTOMERS} from ${PEERS.e1.customer}, its only source`,
    );
    expect(await refusal(`ip route ${CUSTOMERS.replace(/\/\d+/u, "/30")} Null0\n`)).toContain(
      `a part of its route to ${CUSTOMERS}`,
    );
  });

  test.for([
    ["a redundant link", "", "interface to-core\n shutdown\n"],
    [
      "a customer whose loss is stated",
      ` --expect-loss ${PEERS.e1.customer}`,
      `router bgp 64500\n neighbor ${PEERS.e1.customer} shutdown\n`,
    ],
  ])("by default, the shutdown of %s is applied", async ([, flags, text]) => {
    const { plan, state, reason } = await applied(`load e1 @${flags}`, text);
    expect([state, reason]).toEqual(["applied", undefined]);
    expect(await lab.ok(`plan show ${plan}`)).toMatch(/also reads core, .*Expected loss on links: /su);
    await applied(`plan revert ${plan}`);
  });

  test("a deleted static route is named in the review, and is not required", async () => {
    const route = "ip route 203.0.113.128/25 blackhole";
    await applied("load e1 @", route);
    const plan = await lab.plan(`load e1 @ --check state ${TIMING}`, `no ${route}`);
    expect(await lab.ok(`plan show ${plan.plan}`)).toContain("does not require the deleted prefixes 203.0.113.128/25.");
    expect((await site.apply(plan)).state).toBe("applied");
  });

  // Last, because it cuts a link.
  test("a witness of one check is compared by the next, and a revert keeps a prefix whose old path has failed", async () => {
    const importing = (map) => `router bgp 64500\n ${UNICAST}\n  neighbor ${PEERS.e1.isp} route-map ${map} in\n`;
    await applied("load e1 @ --no-check", importing("TYPO"));
    await network.settled();
    const paused = await lab.untilPause({ each: "e1", steps: drained(importing("IN"), CONFIRM) });
    await network.routers.e2.run("ip", "link", "set", "to-isp", "down");
    await network.settled();
    const ended = await lab.resume(paused);
    expect(ended.reason).toContain("isp: BGP session 203.0.113.5: established -> ");
    const reverted = await applied(`plan revert ${ended.plan}`);
    expect([reverted.state, reverted.reason]).toEqual([
      "partial",
      expect.stringContaining(`e1: route to ${THEIRS[0]} is lost`),
    ]);
  });
});
