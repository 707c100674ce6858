/** Two neighbors of a real FRR record their updates during random policy edits and their undo, while a third changes every route. */
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { FrrRouter } from "../../client/demo/frr-router.ts";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { commandLines, commandsBetween, undoCommands } from "../../plan/cli/commands.ts";
import { cliModel } from "../support/cli/dialects.ts";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { ROUTES, advertised } from "../support/cli/policy/advertised.ts";
import { BgpSpeaker } from "../support/cli/policy/bgp-speaker.ts";
import { FEEDER, WATCHERS, policyPair, switchingPair } from "../support/cli/policy/random-policies.ts";
import { openVtysh } from "../support/cli/vtysh-session.ts";
import { eventually } from "../support/eventually.ts";
import { valueOf } from "../support/results.ts";
import { testSeed } from "../support/seed.ts";

const PAIRS = process.env["TENURE_TEST_LONG"] === undefined ? 1 : 40;
const COMMAND_MS = 100;
const TABLE_MS = 70;
const ROUTER = "198.51.100.1";

describe.skipIf(lacksRouters).each(FRR_RELEASES)("FRR %s", (release) => {
  let frr, dialect, router, host, vtysh, speakers, changing, factory;

  async function running() {
    await vtysh.send("end");
    const { output } = await vtysh.send("show running-config");
    return frr.read(output.slice(output.indexOf("frr version")).replace(/^end$/mu, ""));
  }

  async function send(commands, pauseMs) {
    await vtysh.send("configure");
    for (const { text } of commands) {
      expect((await vtysh.send(text)).output, text).not.toContain("%");
      await delay(pauseMs);
    }
  }

  /** Waits until the router has this configuration and its neighbors have the routes that follow from it. */
  async function settle(tree) {
    const config = frr.print(tree);
    expect(frr.print(await running())).toBe(config);
    await eventually(`the routes of\n${config}`, () => {
      for (const peer of WATCHERS) {
        expect(speakers[peer].isUp, peer).toBe(config.includes(peer));
        expect(speakers[peer].table, peer).toEqual(advertised(config, peer));
      }
      return true;
    });
  }

  async function startFrom(text) {
    const tree = frr.read(factory + text);
    await send(valueOf(commandsBetween(dialect, await running(), tree)).commands, 0);
    await delay(3 * TABLE_MS);
    await settle(tree);
    for (const peer of WATCHERS) Object.assign(speakers[peer], { updates: [], resets: 0 });
    return tree;
  }

  /** The updates that neither configuration explains. */
  function oddUpdates(peer, configs) {
    const sides = configs.map((config) => advertised(config, peer));
    const odd = speakers[peer].updates.filter(({ prefix, metric }) => sides.every((side) => side[prefix] !== metric));
    return {
      leaked: odd.filter((update) => "metric" in update),
      withdrawn: odd.filter((update) => !("metric" in update)),
    };
  }

  beforeAll(async () => {
    frr = await cliModel("frr");
    dialect = dialectOf(frr.schema);
    router = await startFrr(release, "r", ["zebra", "bgpd --no_kernel"]);
    host = await FrrRouter.start("n", []);
    await router.connect(host);
    await router.run("ip", "address", "add", `${ROUTER}/24`, "dev", "to-n");
    speakers = {};
    for (const address of [FEEDER, ...WATCHERS]) {
      await host.run("ip", "address", "add", `${address}/24`, "dev", "to-r");
      speakers[address] = new BgpSpeaker(host, address, 64500 + Number(address.at(-1)), ROUTER);
    }
    let version = 0;
    changing = setInterval(() => speakers[FEEDER].advertise(ROUTES, (version += 1)), TABLE_MS);
    vtysh = await openVtysh(router);
    factory = frr.print(await running());
  });

  afterAll(async () => {
    clearInterval(changing);
    for (const speaker of Object.values(speakers ?? {})) speaker.stop();
    await vtysh?.close();
    await Promise.all([router?.stop(), host?.stop()]);
  });

  const seeds = Array.from({ length: PAIRS }, (_, at) => testSeed() * 10_000 + Number.parseInt(release) * 100 + at + 1);

  test.for([[0, switchingPair()], ...seeds.map((seed) => [seed, policyPair(seed)])])(
    "policy pair %i leaks nothing, and withdraws only in a named gap",
    async ([seed, pair]) => {
      const before = await startFrom(pair.before);
      const after = frr.read(factory + pair.after);
      const planned = valueOf(commandsBetween(dialect, before, after));
      const isInterrupted = seed % 2 === 1;
      const sent = isInterrupted ? planned.commands.slice(0, 1 + (seed % planned.commands.length)) : planned.commands;
      await send(sent, COMMAND_MS);
      if (!isInterrupted) await settle(after);
      const undo = undoCommands(dialect, await running(), before);
      await send(undo.commands, COMMAND_MS);
      await settle(before);

      const story = [pair.before, "! write", ...commandLines(sent), "! undo", ...commandLines(undo.commands)].join(
        "\n",
      );
      const gaps = [...planned.gaps, ...undo.gaps].map(({ message }) => message);
      for (const peer of WATCHERS) {
        const { leaked, withdrawn } = oddUpdates(peer, [pair.before, pair.after]);
        expect(leaked, `${peer}\n${story}`).toEqual([]);
        if (gaps.some((gap) => gap.includes(peer))) expect(pair.regrouped, story).toContain(peer);
        else expect(withdrawn, `${peer}\n${story}`).toEqual([]);
        const isKept = pair.after.includes(peer) && pair.before.includes(peer) && !pair.regrouped.includes(peer);
        if (isKept) expect(speakers[peer].resets, story).toBe(0);
      }
    },
  );

  test("the neighbors notice an entry that is typed in the usual order", async () => {
    const { before } = policyPair(1);
    await startFrom(before);
    await send([{ text: "route-map M1 permit 1" }, { text: "route-map M2 permit 1" }], COMMAND_MS);
    const leaks = () => WATCHERS.flatMap((peer) => oddUpdates(peer, [before]).leaked);
    expect(await eventually("a leak", () => leaks()[0])).toHaveProperty("prefix");
  });
});
