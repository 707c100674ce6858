/** Each fault at each command of a write to a simulated IOS or EOS device. The outcome must match the device. */
import { afterAll, beforeAll, describe, test } from "vitest";
import { FINAL_PLAN_STATES } from "../../contract/plan-state.ts";
import { parseConfig } from "../../simulator/shell/config-lines.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, sortedConfig, summary } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";
import { WHOLE_MATRIX } from "./cell.ts";
import { testSeed } from "../support/seed.ts";

const IOS = { platform: "ios", vrf: "vrf forwarding RED", address: "192.0.2.1 255.255.255.0" };
const EOS = {
  platform: "eos",
  vrf: "vrf RED",
  address: "192.0.2.1/24",
  head: "",
  steps: ["configure session \\S+$", "commit timer", "configure session \\S+ commit"],
};
const KINDS = {
  ios: { ...IOS, head: "", steps: ["configure terminal", "end"] },
  "ios with archive": {
    ...IOS,
    head: "archive\n path flash:backup",
    steps: ["configure terminal", "do show", "end", "configure confirm"],
  },
  "eos 4.28": { ...EOS, release: "eos-4.28" },
  "eos 4.35": { ...EOS, release: "eos-4.35" },
};
const FAULTS = {
  refused: () => "% Injected failure",
  "run, with an error": (run) => `${run()}\n% Injected failure`,
  ignored: () => "",
  "lost before": () => undefined,
  "lost after": (run) => void run(),
};
const LINES = ["interface", "vrf", "ip address", "no ntp", "ntp", "write memory"];

const CELLS = Object.entries(KINDS)
  .flatMap(([kind, { steps }]) =>
    [...steps, ...LINES].flatMap((step) => Object.keys(FAULTS).map((fault) => [kind, step, fault])),
  )
  .filter((_, at) => WHOLE_MATRIX || (at + testSeed()) % 11 === 0);

let site, cli;
let count = 0;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  cli = commandLine(site);
});
afterAll(() => site.stop());

/** `fault` also gets the device. */
async function trial(kind, fault) {
  const { platform, release, head, vrf, address } = KINDS[kind];
  const config = (line, server) =>
    `${head}\n${platform === "ios" ? "vrf definition" : "vrf instance"} RED\ninterface Ethernet1\n ${line}\n ip address ${address}\nntp server ${server}\n`;
  const [name, before, after] = [`d${(count += 1)}`, config("", "a"), config(vrf, "b")];
  const shell = await ShellSimulator.start({ platform, release, config: before, user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add(name, shell.port, login, "--provider cli --provider-option writeUntested=true --timeout commit=3");
  const plan = await cli.plan(`load ${name} @ --replace / --no-check`, after);
  shell.fault = (line, run) => fault(line, run, shell.device);
  await site.approve(plan);
  const ended = await site.planWhen(
    plan.plan,
    ({ state, outcomes }) => FINAL_PLAN_STATES.has(state) && outcomes[0]?.kind !== "unknown",
  );
  const holds = (text) => sortedConfig(parseConfig(text)).join() === sortedConfig(shell.device.running).join();
  return {
    ...{ shell, outcome: ended.outcomes[0], story: `${summary(ended)}\n${shell.log.join("; ")}` },
    held: holds(before) ? "previous" : holds(after) ? "planned" : "neither",
  };
}

/**
 * The cells share one server, which cannot answer all of them at once within the devices' time limits.
 * In the whole matrix, that server also shares the CPU with the rollout over 2,000 devices.
 */
const AT_ONCE = WHOLE_MATRIX ? 9 : 18;
const GROUPS = Array.from({ length: Math.ceil(CELLS.length / AT_ONCE) }, (_, group) => ({
  number: group + 1,
  cells: CELLS.slice(group * AT_ONCE, (group + 1) * AT_ONCE),
}));

describe.for(GROUPS)("a write to a CLI device, group $number", { timeout: 180_000 }, ({ cells }) => {
  test.concurrent.for(cells)("%s: %s is %s", async ([kind, step, fault], { expect }) => {
    let strikes = 0;
    const { shell, outcome, held, story } = await trial(kind, (line, run) =>
      new RegExp(`^${step}`, "u").test(line) && (strikes += 1) === 1 ? FAULTS[fault](run) : run(),
    );
    expect(strikes, story).toBeGreaterThan(0);
    expect(["applied", "not-applied", "rolled-back", "compensated"], story).toContain(outcome.kind);
    expect(held, story).toBe(outcome.kind === "applied" ? "planned" : "previous");
    expect([...shell.device.sessions.keys()], story).toEqual([]);
    // A timer whose start time was never read has no change under it. It runs out, and the outcome names it.
    if (shell.device.pending !== undefined) expect(`${held} ${outcome.message}`).toMatch(/^previous .*rollback timer/u);
    const isSaved = shell.device.startup.includes("server b");
    if (!(outcome.warnings ?? []).join().includes("not saved")) expect(isSaved, story).toBe(held === "planned");
  });
});

describe.concurrent("a write to a CLI device", { timeout: 180_000 }, () => {
  test("an unknown question ends the write, and does not keep its undo from the other lines", async ({ expect }) => {
    const { shell, outcome, story } = await trial("ios", (line, run) => {
      if (line === "ntp server b") run();
      return line.endsWith("ntp server b") ? "Are you sure? [confirm]" : line.startsWith("no ntp") ? "" : run();
    });
    expect(outcome.message, story).toContain('Not undone: extra line "ntp server b". ');
    expect(outcome.warnings.join(), story).toContain('asked "Are you sure? [confirm]" after "no ntp server b"');
    expect(shell.device.text(), story).not.toContain("forwarding RED");
  });

  test("another change's timer on IOS is never confirmed", async ({ expect }) => {
    let questions = 0;
    const { shell, outcome, held, story } = await trial("ios with archive", (line, run, device) => {
      if (line.startsWith("show archive config") && device.pending !== undefined) {
        questions += 1;
        if (questions === 1) device.pending = { ...device.pending, started: new Date(0) };
        else device.settle("revert");
      }
      return run();
    });
    expect([outcome.kind, held], story).toEqual(["rolled-back", "previous"]);
    expect(shell.log).not.toContain("configure confirm");
  });
});
