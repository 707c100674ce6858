/** `tenure resource status` and `tenure state`: operational state, read from the devices now. */
import type { Command } from "commander";
import type { StateRequest } from "../../../contract/api/devices/requests.ts";
import type { StateReport } from "../../../contract/api/devices/run-results.ts";
import { MONITORED_KINDS } from "../../../plan/documents/monitored-kinds.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { table } from "../output/table.ts";
import {
  type CliRun,
  type CommandCall,
  addCommand,
  firstArgument,
  argument,
  choice,
  deviceSelection,
  option,
  repeated,
} from "../command.ts";
import { joinPath } from "../path-arguments.ts";
import { waitForRun } from "../wait.ts";
import { usageError } from "../../cli-error.ts";
import { isFile, showDiff, showSnapshot } from "./state-snapshots.ts";

export function addState(program: Command, cli: CliRun): void {
  const resource = program.command("resource").description("Show the status of interfaces and BGP sessions");
  addCommand<StateRequest & { readonly all?: true }>(resource, cli, {
    usage: "status [devices...]",
    summary:
      "Read the status of interfaces and BGP sessions. Exits with 3 if an enabled resource of a service is not up.",
    examples: [
      "tenure resource status leaf1",
      "tenure resource status role=spine --kind BGPPeer",
      "tenure resource status --service fabric",
    ],
    options: [
      option("--all", "all devices"),
      option("--service <name>", "only the resources of this service"),
      choice("--kind <kind>", "only this kind", MONITORED_KINDS),
    ],
    run: async ({ session, args, options: { all, service, kind } }) => {
      const selection = service !== undefined && args.length === 0 ? {} : deviceSelection(args, all);
      return show(session, { ...selection, service, kind }, statusText);
    },
  });

  addCommand<StateFlags>(program, cli, {
    usage: "state <device> [path]",
    traces: firstArgument,
    join: (args) => args,
    summary:
      "Read operational data as a health check sees it. A list without keys means all its entries. " +
      "`state snapshot DEVICES..` reads the state tables, and `state diff FROM [TO]` compares a snapshot with another or with the present; it exits with 3 if they differ, and otherwise with 1 if a table could not be read.",
    examples: [
      "tenure state leaf1 /interfaces/interface/state/oper-status",
      "tenure state snapshot role=core --json > before.json",
      "tenure state diff before.json",
    ],
    options: [
      option("--all", "snapshot: all devices"),
      repeated("--devices <selector>", "snapshot: these devices, also if one is named snapshot; may be repeated"),
      option("--full", "snapshot: list every entry"),
      option("--from <snapshot>", "diff: the earlier id or file, also if a device is named diff"),
      option("--to <snapshot>", "diff: the later id or file"),
    ],
    run: runState,
  });
}

interface StateFlags {
  readonly all?: true;
  readonly devices?: readonly string[];
  readonly full?: true;
  readonly from?: string;
  readonly to?: string;
}

async function runState({ session, args, options }: CommandCall<StateFlags>): Promise<ExitCode> {
  const [word = "", ...rest] = args;
  const { all, devices = [], full, from, to } = options;
  const isSnapshot = (all ?? options.devices ?? full) !== undefined;
  const isDiff = (from ?? to) !== undefined;
  if (isSnapshot && word !== "snapshot") throw usageError("--all, --devices and --full need: tenure state snapshot");
  if (isDiff && word !== "diff") throw usageError("--from and --to need: tenure state diff");
  if (word === "snapshot" && (isSnapshot || !(await readsDevice(session, word, rest))))
    return showSnapshot(session, deviceSelection([...rest, ...devices], all), full === true);
  if (word === "diff" && (isDiff || rest.some(isFile) || !(await readsDevice(session, word, rest)))) {
    const [first, second, ...more] = [from, ...rest, to].filter((each) => each !== undefined);
    if (first === undefined || (to !== undefined && second === undefined) || more.length > 0)
      throw usageError("expected: tenure state diff FROM [TO]");
    return showDiff(session, first, second);
  }
  if (rest.length === 0) throw usageError("missing required argument 'path'");
  return show(session, { devices: [word], path: argument(joinPath(args), 1) }, valuesText);
}

/** `state DEVICE PATH` also holds for a device that is named snapshot or diff. */
async function readsDevice(session: Session, device: string, path: readonly string[]): Promise<boolean> {
  if (path.length === 0) return false;
  return (await session.api.call("GET /v1/devices", { query: {} })).some(({ name }) => name === device);
}

async function show(session: Session, body: StateRequest, text: (report: StateReport) => string): Promise<ExitCode> {
  const { run } = await session.api.call("POST /v1/state-reads", { body });
  const report = await waitForRun(session, "state", run, "reading operational state");
  const failed = report.devices.filter(({ error }) => error !== undefined).length;
  session.result(report, () => (failed > 0 && failed === report.devices.length ? "" : text(report)));
  for (const { name, error, unsupported, unreadable } of report.devices) {
    const warnings = [...unsupported.map((kind) => `no supported state model for ${kind}`), ...unreadable];
    for (const warning of warnings) session.remark(visibleText(`warning: ${name}: ${warning}`));
    if (error !== undefined) session.remark(visibleText(`error: ${name}: ${error.message}`));
  }
  if (failed > 0) return ExitCode.failed;
  const isDown = report.devices.some(({ resources }) => resources.some(({ expected, up }) => expected === "up" && !up));
  return isDown ? ExitCode.drift : ExitCode.ok;
}

function statusText({ devices }: StateReport): string {
  const rows = devices.flatMap((device) =>
    device.resources.map(({ kind, name, vrf = "", state, expected = "", services }) =>
      [device.name, kind, name, vrf, state, expected, services.join(", ")].map(visibleText),
    ),
  );
  return table(
    ["device", "kind", "name", "vrf", "state", "expected", "service"],
    rows,
    "No interfaces or BGP sessions.",
  );
}

function valuesText({ devices }: StateReport): string {
  const lines = devices.flatMap(({ name, values }) =>
    values.flatMap(({ path, value }) => {
      const [first = "", ...rest] = JSON.stringify(value, undefined, 2).split("\n");
      return [`${name} ${path} ${first}`, ...rest];
    }),
  );
  return lines.length === 0 ? "No data at this path." : lines.map(visibleText).join("\n");
}
