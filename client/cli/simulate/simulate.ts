/** `tenure simulate`. */
import { resolve } from "node:path";
import { type Command, InvalidArgumentError } from "commander";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { usageError } from "../../cli-error.ts";
import { type CliRun, type CommandCall, addCommand, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { xmlText } from "../offline/convert.ts";
import {
  type SavedOptions,
  checkSavedOptions,
  readSavedDevices,
  reportUnread,
  savedOptions,
} from "../offline/saved-devices.ts";
import { csv } from "../../../runtime/csv.ts";
import { table } from "../output/table.ts";
import { shellWord } from "../services/discovery-text.ts";
import type { Session } from "../session.ts";
import { MAX_DEVICES, exampleNetwork } from "./example-network.ts";
import { type LabDevice, LabFolder } from "./lab-folder.ts";
import { type ListeningDevice, runSimulator } from "./run-simulator.ts";
import { SHELLS, shellDevice } from "./shell-devices.ts";

interface SimulateOptions extends SavedOptions {
  readonly devices?: number;
  readonly shell?: readonly string[];
  readonly inventory: string;
  readonly control?: true;
}

type Started = ListeningDevice & { readonly labels: LabDevice["labels"] };

interface SavedLab {
  readonly devices: readonly LabDevice[];
  /** Name the nodes that were not loaded. */
  readonly warnings: readonly Diagnostic[];
}

const DEFAULT_DEVICES = 12;

export function addSimulate(program: Command, cli: CliRun): void {
  addCommand<SimulateOptions>(program, cli, {
    usage: "simulate [simulator-files...]",
    summary:
      "Run simulated devices on 127.0.0.1 until Ctrl-C, and write their inventory. " +
      "After a restart they have the same ports, host keys and configuration.",
    examples: [
      "tenure simulate --devices 12 --inventory lab.csv",
      "tenure simulate --yang ./models --from leaf1.json leaf2.json",
      "tenure simulate --shell ios-xe-17 eos-4.35=leaf1.cfg",
      "tenure simulate r1.json r2.json --control",
    ],
    options: [
      option(
        "--devices <n>",
        `start this many example switches and routers (default without files: ${DEFAULT_DEVICES})`,
      ).argParser(deviceCount),
      option(
        "--shell <releases...>",
        `start CLI switches (${SHELLS.join(", ")}); RELEASE=FILE loads a saved configuration`,
      ),
      option("--inventory <file>", "the CSV file to write; state is kept in .tenure-lab beside it").default("lab.csv"),
      option("--control", "open each device's control API, for faults and out-of-band edits; it has no authentication"),
      ...savedOptions(),
    ],
    run: simulate,
  });
}

async function simulate({ session, args, options }: CommandCall<SimulateOptions>): Promise<ExitCode> {
  const { inventory } = options;
  if (!/\.csv$/iu.test(inventory)) throw usageError("--inventory needs a file name that ends in .csv");
  checkSavedOptions(options);
  const shells = (options.shell ?? []).map(shellDevice);
  const { devices: saved, warnings } = await savedDevices(session, options);
  const given = [...shells, ...saved];
  const made = [...exampleNetwork(options.devices ?? (given.length + args.length > 0 ? 0 : DEFAULT_DEVICES)), ...given];
  const lab = new LabFolder(inventory);
  const files = [...made.map((device) => lab.writeDevice(device)), ...args];
  await runSimulator(files, ["--state", lab.path, ...(options.control ? [] : ["--no-control"])], (listening) => {
    const devices = listening.map((each, index) => ({ ...each, labels: made[index]?.labels }));
    if (lab.writeInventory(inventoryText(devices)) === "outdated")
      session.terminal.err(
        `warning: ${inventory} was edited, so it is not updated. Remove it and restart to list these devices.\n`,
      );
    session.result({ inventory, state: lab.path, devices, ...(warnings.length > 0 && { warnings }) }, () =>
      startedText(devices, options),
    );
  });
  return ExitCode.ok;
}

async function savedDevices(session: Session, options: SavedOptions): Promise<SavedLab> {
  if (options.from !== undefined && options.yang === undefined)
    throw usageError(
      "--from requires --yang DIR, the directory of the devices' YANG modules. For CLI text, use --shell RELEASE=FILE",
    );
  const devices: LabDevice[] = [];
  const warnings: (readonly Diagnostic[])[] = [];
  for await (const saved of readSavedDevices(session, options)) {
    const { name, tree, profile } = saved;
    warnings.push(reportUnread(session, saved));
    const modules = [...tree.schema.modules.values()];
    const settings = {
      modules: [resolve(options.yang ?? "")],
      implement: modules.filter(({ importOnly }) => !importOnly).map((each) => each.name),
      features: Object.fromEntries(modules.map((each) => [each.name, [...each.features]])),
      profile: profile.name,
      recorded: true,
    };
    devices.push({ name, settings, configXml: xmlText(tree, name, "data") });
  }
  return { devices, warnings: warnings.flat() };
}

function rowOf({ name, host, port, labels = {} }: Started): readonly string[] {
  const { site = "", role = "" } = labels;
  return [name, `${host}:${port}`, site, role];
}

function inventoryText(devices: readonly Started[]): string {
  const hasShells = devices.some(({ shell }) => shell !== undefined);
  const options = ({ managementAddress }: Started): string =>
    managementAddress === undefined ? "" : `managementAddress=${managementAddress}`;
  return csv(
    [
      "name",
      "address",
      "site",
      "role",
      "provider",
      "host_key",
      "credentials",
      ...(hasShells ? ["provider_options"] : []),
    ],
    devices.map((each) => [
      ...rowOf(each),
      each.shell === undefined ? "netconf" : "cli",
      each.fingerprint,
      each.credentials ?? "",
      ...(hasShells ? [options(each)] : []),
    ]),
  );
}

function startedText(devices: readonly Started[], { inventory }: SimulateOptions): string {
  const others = ({ ports, control }: Started): string =>
    Object.entries({ ...ports, ...(control !== undefined && { control }) })
      .map((each) => each.join(" "))
      .join(", ");
  const rows = devices.map((each) => [...rowOf(each), others(each)]);
  const isFilled = (_: string, column: number): boolean => rows.some((row) => row[column] !== "");
  return [
    table(
      ["NAME", "ADDRESS", "SITE", "ROLE", "OTHER PORTS"].filter(isFilled),
      rows.map((row) => row.filter(isFilled)),
      "",
    ).trimEnd(),
    "",
    `Simulating ${counted(devices.length, "device")} until Ctrl-C. Next, in another terminal:`,
    `  tenure inventory load ${shellWord(inventory)}`,
  ].join("\n");
}

function deviceCount(text: string): number {
  if (/^[1-9]\d*$/u.test(text) && Number(text) <= MAX_DEVICES) return Number(text);
  throw new InvalidArgumentError(`Expected a number from 1 to ${MAX_DEVICES}.`);
}
