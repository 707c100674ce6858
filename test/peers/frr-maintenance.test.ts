/** The procedure of examples/maintenance on two real FRR spines, while pings run between two leaves. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { PINGS_PER_SECOND, PING_SOURCE, startPings, targetThrough } from "../../client/demo/fabric-pings.ts";
import { SPINES, converged, startFabric } from "../../client/demo/fabric.ts";
import { packageRoot } from "../../runtime/package-root.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { startSite } from "../support/pipeline-site.ts";
import { CONFIRM, procedureLab, statesOf } from "../support/procedure-lab.ts";

const isLong = process.env["TENURE_TEST_LONG"] !== undefined;
const example = (name) => readFileSync(join(packageRoot, "examples/maintenance", name), "utf8");
const PROCEDURE = parse(example("ipv6.yaml"));
const FILES = { "drain.cfg": example("drain.cfg"), "ipv6.cfg": example("ipv6.cfg") };
const [DRAIN, WAIT, CHANGE, CHECK, UNDRAIN] = PROCEDURE.steps;
const QUICK_CHECK = { check: "state", delay: "0s" };

const LOG = "/var/tmp/commands.log";
const [DRAINS, ACTIVATES, UNDRAINS] = ["bgp graceful-shutdown", "neighbor BORDER activate", "no bgp graceful-shutdown"];
const COMMAND = / BGP: .*@\(config[^)]*\)# +(.*)/u;
const NO_LOSS = SPINES.map((spine) => ({ spine, lost: 0 }));

describe.skipIf(lacksRouters)("a maintenance on two FRR spines", { timeout: isLong ? 1_800_000 : 300_000 }, () => {
  const routers = [];
  let site, lab, fabric;

  beforeAll(async () => {
    site = await startSite({ engine: "temporal", transaction: {} });
    lab = procedureLab(site);
    fabric = await startFabric(async (starting) => routers[routers.push(await starting) - 1]);
    for (const name of SPINES) {
      const spine = fabric[name];
      await spine.vtysh(`configure\nlog file ${LOG}\nlog commands`);
      await lab.add(name, spine.port, spine.login, "--provider cli --provider-option managementSource=127.0.0.1");
    }
  }, 300_000);
  afterAll(() => Promise.all([site, ...routers].map((each) => each?.stop())));

  beforeEach(async () => {
    for (const name of SPINES) {
      if (!(await running(name)).includes("address-family ipv6")) continue;
      await fabric[name].vtysh(`configure\nrouter bgp 64500\naddress-family ipv6 unicast\nno ${ACTIVATES}`);
      await lab.ok(`import ${name} --overwrite-desired`);
    }
    await converged(fabric);
    for (const name of SPINES) await fabric[name].run("truncate", "--size=0", LOG);
  }, 300_000);

  const running = (name) => fabric[name].vtysh("show running-config");
  const create = (steps, files = {}, flags = "") => lab.create({ ...PROCEDURE, steps }, { ...FILES, ...files }, flags);

  /** The configuration commands that bgpd has logged in this test. */
  const commandsOn = async (name) =>
    (await fabric[name].run("cat", LOG)).split("\n").flatMap((line) => COMMAND.exec(line)?.[1] ?? []);

  const forwardedBy = async (name) =>
    Number((await fabric[name].run("nstat", "-asz", "IpForwDatagrams")).match(/IpForwDatagrams +(\d+)/u)[1]);

  /** Returns when the router logs the command, which is before Tenure has verified the write. */
  async function received(name, command) {
    const tail = fabric[name].spawn("sh", "-c", `tail -n +1 -f ${LOG} & read -r line; kill $!`);
    for await (const line of createInterface({ input: tail.stdout })) if (COMMAND.exec(line)?.[1] === command) break;
    tail.stdin.end();
  }

  const reached = ({ plan }, name, number) =>
    eventually(
      `step ${number} on ${name}`,
      async () => {
        const { procedure } = await site.api.get(`/plans/${plan}/progress`);
        const isPresent = ["running", "waiting"].includes(procedure.steps[number - 1].state);
        return (procedure.device === name && isPresent) || undefined;
      },
      { pauseMs: 250 },
    );

  async function killServer() {
    await site.worker().kill();
    expect(await site.worker().ended).toBe("SIGKILL");
    await site.restart();
  }

  /** Approves the plan once, and counts the pings until it has ended. */
  async function pingedRun(plan, annotate, meanwhile = async () => {}) {
    const stopPings = await startPings(fabric);
    await site.approve(plan);
    await meanwhile();
    const ended = await eventually(
      `the end of ${plan.plan}`,
      async () => {
        const { state } = await site.api.get(`/plans/${plan.plan}/progress`, { after: "applying", wait: 5 });
        return ["waiting", "approved", "applying"].includes(state) ? undefined : site.plan(plan.plan);
      },
      { limitMs: 600_000, pauseMs: 250 },
    );
    const pings = await stopPings();
    await annotate(pings.map(({ spine, sent, lost }) => `${spine}: ${lost} of ${sent} pings lost`).join("; "));
    return { ended, pings };
  }

  async function expectMaintained({ ended, pings }) {
    expect([ended.state, ended.reason]).toEqual(["applied", undefined]);
    expect(pings).toMatchObject(NO_LOSS);
    for (const name of SPINES) {
      const changes = (await commandsOn(name)).filter((each) => [DRAINS, ACTIVATES, UNDRAINS].includes(each));
      expect(changes).toEqual([DRAINS, ACTIVATES, UNDRAINS]);
      const saved = await fabric[name].run("cat", "/etc/frr/frr.conf");
      for (const config of [await running(name), saved]) {
        expect(config).toContain(`address-family ipv6 unicast\n  ${ACTIVATES}`);
        expect(config).not.toContain(DRAINS);
      }
    }
    await lab.ok("drift spine1 spine2");
  }

  test.for(SPINES)("a ping crosses %s", async (name) => {
    const target = await targetThrough(fabric.leaf1, name);
    const before = await forwardedBy(name);
    await fabric.leaf1.run("ping", "-c", "5", "-i", "0.02", "-I", PING_SOURCE, target);
    expect(await forwardedBy(name)).toBeGreaterThanOrEqual(before + 5);
  });

  test("without the drain, the change loses pings on each spine", async ({ annotate }) => {
    const { ended, pings } = await pingedRun(await create([CHANGE, QUICK_CHECK]), annotate);
    expect([ended.state, ended.reason]).toEqual(["applied", undefined]);
    // The outage lasts for more than a second. A busy machine sends fewer pings in that time.
    for (const { lost } of pings) expect(lost).toBeGreaterThanOrEqual(PINGS_PER_SECOND / 2);
  });

  test("with the drain, no ping is lost, though the server is killed during the change", async ({ annotate }) => {
    const plan = await create([DRAIN, { wait: "3s" }, CHANGE, QUICK_CHECK, UNDRAIN, QUICK_CHECK]);
    await expectMaintained(await pingedRun(plan, annotate, () => received("spine1", ACTIVATES).then(killServer)));
  });

  test.runIf(isLong)("the example loses no ping", async ({ annotate }) => {
    const plan = await lab.plan("plan create --procedure examples/maintenance/ipv6.yaml");
    await expectMaintained(await pingedRun(plan, annotate));
  });

  test.runIf(isLong)("no ping is lost if the server is killed in every step", async ({ annotate }) => {
    const plan = await create([DRAIN, WAIT, CHANGE, CONFIRM, { check: CHECK.check }, UNDRAIN]);
    const killInEachStep = async () => {
      for (const name of SPINES) {
        await received(name, DRAINS).then(killServer);
        await reached(plan, name, 2).then(killServer);
        await received(name, ACTIVATES).then(killServer);
        await reached(plan, name, 4).then(killServer);
        await lab.ok(`plan continue ${plan.plan} --step ${name}:4 --no-wait`);
        await reached(plan, name, 5).then(killServer);
        await received(name, UNDRAINS).then(killServer);
        await reached(plan, name, 7).then(killServer);
      }
    };
    await expectMaintained(await pingedRun(plan, annotate, killInEachStep));
  });

  // Last, because it leaves spine1 drained.
  test("after a failed check on the first spine, the second is not touched", async ({ annotate }) => {
    const wrongAs = { "ipv6.cfg": "router bgp 64500\n neighbor BORDER local-as 64511\n" };
    const quick = [DRAIN, { wait: "3s" }, CHANGE, { ...QUICK_CHECK, settle: "0s" }, UNDRAIN];
    const before = await running("spine2");
    const { ended, pings } = await pingedRun(
      await create(isLong ? PROCEDURE.steps : quick, wrongAs, "--no-check"),
      annotate,
    );
    expect([ended.state, statesOf(ended)]).toEqual(["partial", "done,done,done,failed,pending,pending"]);
    expect(ended.reason).toMatch(/spine1: BGP session 198\.51\.100\.6: established -> /u);
    expect(await running("spine1")).toContain(DRAINS);
    expect([await commandsOn("spine2"), await running("spine2")]).toEqual([[], before]);
    expect(pings).toMatchObject(NO_LOSS);
  });
});
