/**
 * The demo: simulated devices, `tenure up`, and a story that is played by `tenure` commands (story.ts). Run by
 * `tenure demo`. Exit code 0 only if every fact of the story held; everything that it started has ended then, also
 * after Ctrl-C.
 */
import { mkdtemp, realpath, rm } from "node:fs/promises";
import { once } from "node:events";
import { constants, devNull, tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { errorMessage } from "../../runtime/error-message.ts";
import { obtainProgram } from "../../runtime/temporal/install/obtain-program.ts";
import { TEMPORAL_CLI } from "../../runtime/temporal/install/programs.ts";
import { TemporalServerError } from "../../runtime/temporal/temporal-server-error.ts";
import { brownfieldDevices, brownfieldOpening } from "./brownfield.ts";
import { BrokenStory } from "./fact.ts";
import { type Guide, handedOver } from "./handed-over.ts";
import { credentialVariables } from "./initial-config.ts";
import { type Approver, createNarrator } from "./narrator.ts";
import { openSshChapter, startSwitch } from "./open-ssh.ts";
import { startSimulatedDevice } from "./simulated-device.ts";
import { type Chapter, createStage, play } from "./stage.ts";
import { labDevices, opening, story, storyDevices } from "./story.ts";
import { startTenure } from "./tenure-up.ts";
import { routerStory } from "./routers.ts";
import { routersProblem } from "./frr-router.ts";
import { startFabric } from "./fabric.ts";
import { fabricOpening, maintenanceStory } from "./maintenance.ts";

const help = `Usage: tenure demo [--yes] [--by-hand] [--brownfield] [--routers] [--stay] [--keep]
  --yes         approve every plan without asking
  --by-hand     skip the tour: run Tenure and two NETCONF devices until Ctrl-C; with --routers, two spines and two leaves
  --brownfield  like --by-hand, with two switches that are configured and not yet imported
  --routers     a tour and a maintenance on real FRR routers; needs Linux, root and the frr package
  --stay        with --routers: after the tour, leave Tenure and the routers running until Ctrl-C
  --keep        keep the data directory
`;

type Mode = "story" | "hand" | "brownfield" | "routers" | "fabric";

/** Things to put away, newest first. */
type Closer = () => Promise<void> | void;

async function runDemo(
  options: {
    readonly by: Mode;
    /** The lab runs until Ctrl-C. */
    readonly stays: boolean;
    readonly approver: Approver;
    readonly folder: string;
    readonly signal: AbortSignal;
  },
  closers: Closer[],
): Promise<void> {
  const { by, stays, approver, folder, signal } = options;
  const narrator = createNarrator(approver, signal);
  closers.push(() => {
    narrator.close();
  });
  const hasRouters = by === "routers" || by === "fabric";
  const problem = hasRouters ? routersProblem() : undefined;
  if (problem !== undefined) throw new BrokenStory(`${problem}. Without --routers, the demo uses simulated devices.`);
  await obtainProgram(TEMPORAL_CLI, { signal, report: (line) => process.stderr.write(`setup: ${line}\n`) });
  const lab = { story: storyDevices, hand: labDevices, brownfield: brownfieldDevices, routers: [], fabric: [] }[by];
  narrator.say(`Starting Tenure and ${hasRouters ? "the FRR routers" : `${String(lab.length)} simulated devices`}.`);
  const tracked = async <T extends { stop(): Promise<void> }>(starting: Promise<T>): Promise<T> => {
    const started = await starting;
    closers.push(() => started.stop());
    return started;
  };
  const server = tracked(startTenure({ logFile: join(folder, "tenure-up.log"), signal }));
  const simulators = lab.map((device) => tracked(startSimulatedDevice(device, folder)));
  // If one fails to start, the others must be tracked before the demo cleans up.
  await Promise.allSettled([server, ...simulators]);
  const [tenure, devices] = [await server, await Promise.all(simulators)];
  narrator.say(`Open the web console: ${tenure.console}`);
  narrator.say(`Follow each step in Temporal's UI: ${tenure.ui}`);
  narrator.say(
    "Each command runs with --json; the demo checks and summarises that. Lines after | are Tenure's text output.",
  );
  const stage = createStage({ narrator, devices, signal });
  const { chapters, guide } = await tourOf(by, folder, tracked);
  await play(chapters, stage);
  if (!stays) return;
  process.stdout.write(handedOver(devices, tenure.dataFolder, guide));
  if (!signal.aborted) await once(signal, "abort");
}

async function tourOf(
  by: Mode,
  folder: string,
  tracked: <T extends { stop(): Promise<void> }>(starting: Promise<T>) => Promise<T>,
): Promise<{ chapters: readonly Chapter[]; guide: Guide }> {
  const page = "examples/demo/README.md";
  if (by === "story")
    return { chapters: [...story, openSshChapter(await tracked(startSwitch(folder)))], guide: { page } };
  if (by === "hand") return { chapters: [opening(labDevices)], guide: { page } };
  if (by === "brownfield")
    return {
      chapters: [brownfieldOpening],
      guide: { page: "docs/guides/adopt.md", workFolder: folder },
    };
  const fabric = await startFabric(tracked);
  const guide = { page: "examples/maintenance/README.md", routers: Object.values(fabric) };
  if (by === "fabric") return { chapters: [fabricOpening(fabric, folder)], guide };
  const backbone = await routerStory(folder, tracked);
  return { chapters: [...backbone, fabricOpening(fabric, folder), ...maintenanceStory(fabric)], guide };
}

function readOptions(): Partial<
  Record<"yes" | "by-hand" | "brownfield" | "routers" | "stay" | "keep" | "help", boolean>
> {
  const flag = { type: "boolean" } as const;
  try {
    return parseArgs({
      options: {
        yes: flag,
        "by-hand": flag,
        brownfield: flag,
        routers: flag,
        stay: flag,
        keep: flag,
        help: { ...flag, short: "h" },
      },
    }).values;
  } catch (error) {
    process.stderr.write(`${errorMessage(error)}\n${help}`);
    process.exit(2);
  }
}

function modeOf(values: ReturnType<typeof readOptions>): Mode {
  if (values.routers === true) return values["by-hand"] === true ? "fabric" : "routers";
  return values.brownfield === true ? "brownfield" : values["by-hand"] === true ? "hand" : "story";
}

async function main(): Promise<number> {
  const values = readOptions();
  if (values.help === true) {
    process.stdout.write(help);
    return 0;
  }
  const by = modeOf(values);
  if (values.stay === true && by === "story") {
    process.stderr.write("--stay needs --routers. For a lab of simulated devices, run: tenure demo --by-hand\n");
    return 2;
  }
  const interrupt = new AbortController();
  let interruptedBy: NodeJS.Signals | undefined;
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.on(signal, () => {
      interruptedBy ??= signal;
      interrupt.abort();
    });
  }
  const started = performance.now();
  const folder = await realpath(await mkdtemp(join(tmpdir(), "tenure-demo-")));
  prepareEnvironment(join(folder, "data"));
  const closers: Closer[] = [];
  let code = 1;
  try {
    const isByHand = by !== "story" && by !== "routers";
    const stays = isByHand || values.stay === true;
    const approver = values.yes === true || isByHand ? "yes" : "person";
    await runDemo({ by, stays, approver, folder, signal: interrupt.signal }, closers);
    process.stdout.write(stays ? "\n" : `\nThe demo is complete (${seconds(started)} s).\n`);
    code = 0;
  } catch (error) {
    if (interruptedBy !== undefined) code = 128 + constants.signals[interruptedBy];
    else process.stderr.write(`\nThe demo failed: ${describe(error)}\n`);
  } finally {
    for (const close of closers.reverse()) await close();
    if (values.keep === true)
      process.stdout.write(`Data kept: TENURE_HOME=${join(folder, "data")}, log ${join(folder, "tenure-up.log")}\n`);
    else await rm(folder, { recursive: true, force: true });
  }
  return code;
}

/** What every process of the demo sees: a data folder of its own, the devices' login, no Temporal server but its own. */
function prepareEnvironment(dataFolder: string): void {
  const deployment = /^(TEMPORAL_(?!CLI$)|TENURE_(URL|TOKEN|API_|MONITOR_|WORKER_|SECRET_))/u;
  for (const name of Object.keys(process.env)) if (deployment.test(name)) Reflect.deleteProperty(process.env, name);
  Object.assign(process.env, {
    TEMPORAL_CONFIG_FILE: devNull,
    TENURE_HOME: dataFolder,
    TENURE_SSH_CONFIG: "none",
    ...credentialVariables,
  });
}

function seconds(since: number): string {
  return ((performance.now() - since) / 1000).toFixed(0);
}

function describe(error: unknown): string {
  if (error instanceof BrokenStory || error instanceof TemporalServerError) return error.message;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

process.exitCode = await main();
