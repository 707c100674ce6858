/** The week of docs/guides/change-week.md, on real Gitea and a virtual clock. Nobody runs `tenure approve`. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { eventually } from "../eventually.ts";
import { hintsIn } from "../examples/hints.ts";
import { blockAfter, expectOutputsInManual } from "../manual.ts";
import { interfaceXml } from "../pipeline-site.ts";
import type { Gitea } from "./gitea-server.ts";
import { startTeam } from "./gitea-team.ts";
import { startSharedClock } from "./shared-clock.ts";
import { DEFINITIONS, addDevices, hourOf, serviceFile, timeOf } from "./week-network.ts";

const PAGE = "docs/guides/change-week.md";
const POLICY = { kind: "approval-policy", name: "team", groups: { "on-call": ["bob"] }, rules: [{ approvals: 1 }] };

const FIRST_NTP = "Mon 09h: +server 192.0.2.1";
const NEW_NTP = "+server 192.0.2.2, -server 192.0.2.1";
const OUT_OF_BAND = "Wed 10h: +description spare";
const CHANGES = {
  core1: [FIRST_NTP, "Tue 14h: +description peering", `Wed 10h: ${NEW_NTP}`, "Sat 22h: +mtu 9000"],
  core2: [FIRST_NTP, `Wed 10h: ${NEW_NTP}`, "Fri 12h: +description lab", "Sat 22h: +mtu 9000"],
  edge1: [FIRST_NTP, `Wed 22h: ${NEW_NTP}`],
  edge2: [FIRST_NTP, "Thu 15h: +enabled false", `Fri 22h: ${NEW_NTP}`],
  edge3: [FIRST_NTP, OUT_OF_BAND, `Fri 22h: ${NEW_NTP}`],
};
/** One for each of the six pull requests. */
const APPROVALS = ["Mon 09h bob", "Tue 09h bob", "Tue 14h alice", "Wed 10h bob", "Thu 09h bob", "Thu 15h alice"];

const ntpFile = (server: string) => serviceFile("ntp", "ntp", "*", { server });
const termsAfter = (heading: string): string => `\`\`\`tenure\n${blockAfter(PAGE, heading, "tenure")}\n\`\`\``;
const linesOf = (text: string, wanted: RegExp): string =>
  text
    .split("\n")
    .filter((line) => wanted.test(line))
    .join("\n");

async function startWeek(gitea: Gitea, mode: string) {
  const isBefore = mode === "before-merge";
  const clock = await startSharedClock(gitea.url, timeOf("Mon 09:00"));
  const policy = join(gitea.folder, "policy.yaml");
  await writeFile(policy, JSON.stringify(POLICY));
  const config = { approval: { policy } };
  const team = await startTeam(gitea, { name: `week-${mode}`, apply: mode, url: clock.url, config, addDevices });
  const { site, run, json } = team;
  /** For the manual. */
  const outputs: string[] = [];

  /** Returns when so many plans wait for a window and nothing else happens, so that the clock may jump. */
  const rest = (count: number) =>
    eventually(
      `${count} plans to wait for a window`,
      async () => {
        await site.idle();
        const { openPlans, holders, spoiled = [] } = await json("bob", "status");
        // A stale plan of a pull request is replaced at once, that of a late device only in its window.
        const waits = openPlans.map(({ waitsFor, staleBecause, commit }) => (commit && staleBecause) ?? waitsFor);
        const expected = Array.from({ length: count }, () =>
          expect.stringMatching(/(?:window .*from|freeze on) .* 2030 /u),
        );
        expect([waits, holders, spoiled], JSON.stringify([waits, spoiled])).toEqual([expected, [], []]);
        return true;
      },
      { pauseMs: 300 },
    );

  async function showStatus(pull, job, state: string): Promise<void> {
    const { context, description } = await pull.status("apply", state, job.commit.id);
    outputs.push(`${context}  ${state}  ${description}`);
  }

  return {
    ...team,
    outputs,
    rest,
    showStatus,
    async moveTo(moment: string) {
      await clock.moveTo(timeOf(moment));
      site.fireDueTimers();
    },
    /** The job that makes the reviews an approval. */
    async release(pull, exit: number, state: string) {
      const job = await (isBefore ? pull.apply() : pull.merge());
      expect(job, JSON.stringify(job)).toMatchObject({ exit, notes: [], outcome: { state } });
      if (isBefore && exit !== 0) await pull.cannotMerge();
      return job;
    },
    /** Waits until the change is on the network and on the branch. */
    async finish(pull, job) {
      await pull.status("apply", "success", job.commit.id);
      if (!isBefore) return;
      const merged = await pull.merge();
      expect(merged, JSON.stringify(merged)).toMatchObject({ exit: 0, outcome: { operations: 0 } });
    },
    /** Bob runs a command. */
    async show(argv: string[], wanted = /./u) {
      const { out, err } = await run("bob", argv);
      const words = argv.map((word) => (word.includes(" ") ? `"${word}"` : word));
      outputs.push(`$ tenure ${words.join(" ")}\n${linesOf(out + err, wanted)}`);
    },
  };
}

export function changeWeek(gitea: () => Gitea, modes: readonly string[]): void {
  const name = "a week with windows, a freeze, late devices and a restart, applying %s";
  test.each(modes)(name, { timeout: 900_000 }, async (mode) => {
    const week = await startWeek(gitea(), mode);
    const { site, devices, open, json, moveTo, release, finish, rest, show, showStatus, outputs } = week;
    const { edge2, edge3 } = devices;

    const calendars = { "net/calendars.yaml": blockAfter(PAGE, "## Monday", "yaml") };
    await (await open("alice", "calendars", { ...calendars, ...DEFINITIONS, ...ntpFile("192.0.2.1") })).land();

    // A change for Saturday, and an unrelated one on the same device.
    await moveTo("Tue 09:00");
    const mtu = serviceFile("jumbo", "mtu", "role=core", { port: "eth0", mtu: 9000 });
    const jumbo = await open("alice", "jumbo", mtu, termsAfter("## Tuesday"));
    const saturday = await release(jumbo, 5, "held");
    await showStatus(jumbo, saturday, "pending");
    await rest(1);
    await moveTo("Tue 14:00");
    const label = serviceFile("peering", "description", "core1", { port: "eth1", text: "peering" });
    const peering = await open("bob", "peering", label);
    outputs.push(linesOf((await peering.says(/Approved by/u)).replaceAll("\\", ""), /not in this plan/iu));
    await finish(peering, await release(peering, 0, "applied"));
    await rest(1);

    // A new NTP server for all devices. Two are down, and one of those has unrelated drift.
    await moveTo("Wed 10:00");
    await edge2.setNetwork("unreachable");
    await edge3.setNetwork("unreachable");
    edge3.edit(interfaceXml("eth1", "<description>spare</description>"));
    const ntp = await open("alice", "ntp", ntpFile("192.0.2.2"), termsAfter("## Wednesday"));
    outputs.push(linesOf((await ntp.says(/Approved by/u)).replaceAll("\\", ""), /edge2, edge3: could not be read/u));
    const rollout = await release(ntp, 5, "applying");
    await ntp.status("apply", "pending", rollout.commit.id);
    await rest(2);
    await moveTo("Wed 22:01");
    await showStatus(ntp, rollout, "success");
    await finish(ntp, rollout);
    await rest(1);

    // The freeze holds an ordinary change and a late device. An emergency on that device passes both.
    await moveTo("Thu 09:00");
    await edge2.setNetwork("reachable");
    await json("bob", "drift", "edge2");
    await rest(2);
    const lab = await open("alice", "lab", serviceFile("lab", "description", "core2", { port: "eth1", text: "lab" }));
    const frozen = await release(lab, 5, "held");
    await showStatus(lab, frozen, "pending");
    await rest(3);
    await moveTo("Thu 15:00");
    const loop = await open("bob", "loop", serviceFile("loop", "shutdown", "edge2", { port: "eth1" }));
    const emergency = await release(loop, 5, "held");
    const hints = hintsIn((await week.run("bob", ["plan", "show", emergency.plan])).out).map(({ command }) => command);
    expect(hints).toContain(`tenure plan except ${emergency.plan} --reason TEXT`);
    await show(["plan", "except", emergency.plan, "--reason", "INC-4711: loop on eth1"]);
    await finish(loop, emergency);
    await rest(3);

    // The second late device returns while the server is down.
    await moveTo("Fri 08:00");
    await site.worker().shutDown();
    await edge3.setNetwork("reachable");
    await site.restart();
    await rest(4);
    await show(["changes"]);
    await moveTo("Fri 12:01");
    await finish(lab, frozen);
    await rest(3);
    await moveTo("Fri 22:01");
    await expect.poll(async () => (await json("bob", "plan", "show", rollout.plan)).state).toBe("applied");
    await rest(1);

    await moveTo("Sat 21:00");
    await rest(1);
    await moveTo("Sat 22:01");
    await showStatus(jumbo, saturday, "success");
    await finish(jumbo, saturday);
    await rest(0);
    await ntp.says(/Plan \S+ is applied/u);
    await show(["changes", "role=core", "--since", "2030-12-10"], /^(?:TIME|2030)/u);

    for (const [device, changes] of Object.entries(CHANGES)) {
      const hours = changes.filter((each) => each !== OUT_OF_BAND).map((each) => each.split(":")[0]);
      expect([devices[device].changes, devices[device].hoursWritten()], device).toEqual([changes, hours]);
    }
    for (let number = 1; number <= APPROVALS.length; number += 1)
      expect(await gitea().call("alice", "GET", `/repos/alice/week-${mode}/pulls/${number}/reviews`)).toHaveLength(1);
    const approvals = await json("bob", "audit", "--action", "plan.approve");
    const given = approvals.filter(({ detail = "" }) => !detail.startsWith("carried over"));
    expect(given.map(({ time, actor }) => `${hourOf(time)} ${actor}`)).toEqual(APPROVALS);
    await expect
      .poll(() => json("bob", "status"))
      .toMatchObject({ origins: [{ state: "up-to-date", unapplied: [] }], failedPlans: [] });
    if (mode === "after-merge") expectOutputsInManual(PAGE, outputs);
  });
}
