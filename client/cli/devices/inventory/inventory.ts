/** `tenure inventory load`. */
import type { Command } from "commander";
import { type Entry, failedRow, applyInBatches } from "../../../../contract/inventory-batches.ts";
import type { InventoryDevice, InventoryRequest } from "../../../../contract/api/devices/requests.ts";
import type { InventoryRow } from "../../../../contract/api/devices/views.ts";
import { selectDevices } from "../../../../model/device-selector.ts";
import { matchesWildcard } from "../../../../model/wildcard.ts";
import { CliError, usageError } from "../../../cli-error.ts";
import { COLUMN_FORMS, columnOf, headerKey } from "../../../inventory/csv-columns.ts";
import { DEVICE_NAME, deviceOf } from "../../../inventory/device-request.ts";
import { type Host, MAX_HOSTS } from "../../../inventory/host.ts";
import { FORMATS, type Format, readInventory } from "../../../inventory/read-inventory.ts";
import { type MetadataOptions, metadataOf, metadataOptions } from "../metadata.ts";
import { type SettingOptions, pair, settingOptions, settingsOf } from "../settings.ts";
import { ExitCode } from "../../exit-code.ts";
import { type CliRun, type CommandCall, addCommand, argument, choice, option, repeated } from "../../command.ts";
import { type InventoryReport, inventoryText } from "./inventory-text.ts";
import { INVENTORY_BATCH } from "../../../../contract/api/protocol.ts";
import type { Session } from "../../session.ts";
import { waitForRun } from "../../wait.ts";
import { countText } from "../../../../model/input-limits.ts";
import { STANDARD_INPUT } from "../../../../runtime/user-file.ts";

interface LoadOptions extends SettingOptions, MetadataOptions {
  readonly preview?: true;
  readonly format?: Format;
  readonly column?: readonly string[];
  readonly select?: string;
  readonly skipVar?: readonly string[];
  readonly notSecret?: readonly string[];
  readonly replace?: true;
}

type HostEntry = { readonly host: Host } & (Entry | { readonly row: InventoryRow });

export function addInventory(program: Command, cli: CliRun): void {
  const inventory = program
    .command("inventory")
    .description("Add and update devices from CSV, Ansible, Nornir or a router.db");
  addCommand<LoadOptions>(inventory, cli, {
    usage: "load <path>",
    summary:
      "Add and update the devices of a CSV, Ansible or Nornir inventory, or of the router.db of Oxidized or RANCID. Its values override the options; its passwords are not used.",
    examples: [
      "tenure inventory load devices.csv --credentials env:NET --preview",
      "tenure inventory load inventory/ --select group/switches=true --credentials env:NET --accept-new-host-key",
      "tenure inventory load router.db --credentials env:NET --accept-new-host-key",
    ],
    options: [
      option("--preview", "show the changes and errors; contact no device"),
      choice("--format <format>", "default: detected", FORMATS),
      repeated(
        "--column <header=meaning>",
        `meaning of a CSV column, or of a numbered field of a router.db: ${COLUMN_FORMS}`,
      ),
      option("--select <selector>", "only devices whose name or labels in the inventory match"),
      repeated("--skip-var <name>", "do not import this variable; * is a wildcard"),
      repeated("--not-secret <name>", "import this variable or label although it looks like a secret"),
      option("--replace", "remove labels and variables that the inventory does not give"),
      ...settingOptions("optional").filter(({ long }) => long !== "--address" && long !== "--host-key"),
      ...metadataOptions(),
    ],
    run: load,
  });
}

async function load({ session, args, options }: CommandCall<LoadOptions>): Promise<ExitCode> {
  const columns = new Map(options.column?.map(mappedColumn));
  const { hosts, format, skipped, notes } = await readInventory(argument(args, 0), {
    format: options.format,
    columns,
    notSecret: options.notSecret,
  });
  const { modules, ...settings } = await settingsOf(options);
  const all = entriesOf(chosen(hosts, options), { ...settings, ...(await metadataOf(options)) });
  const entries = all.filter((each) => "device" in each);
  checkDeviceCount(argument(args, 0), entries.length);
  const replace = options.replace === true ? "all" : ["ansible", "nornir"].includes(format) ? "groups" : undefined;
  const body: InventoryRequest = { preview: true, replace, modules, devices: entries.map(({ device }) => device) };
  const { rows, moduleFolder } = await session.api.call("POST /v1/inventory", { body });
  for (const [index, entry] of entries.entries()) entry.row = rows[index] ?? entry.row;
  if (options.preview !== true) await applyInventory(session, entries, { replace, moduleFolder });
  const devices = all.map(({ host: { source, name, warning }, row: { action, changes, error } }) => ({
    source,
    name: DEVICE_NAME.test(name) ? name : "",
    action,
    changes,
    error,
    warning,
  }));
  const report: InventoryReport = { format, preview: options.preview === true, devices, skipped, notes };
  session.result(report, () => inventoryText(report));
  return devices.some(({ action }) => action === "failed") ? ExitCode.failed : ExitCode.ok;
}

/** The server would refuse the request with the same code, but cannot name the file. */
function checkDeviceCount(path: string, count: number): void {
  if (count <= MAX_HOSTS) return;
  const name = path === "-" ? STANDARD_INPUT : path;
  throw new CliError({
    code: "bad-request",
    message: `${name}: ${countText(count)} devices; the limit for one load is ${countText(MAX_HOSTS)}`,
    remedy: "load a part with --select, or split the inventory",
  });
}

function mappedColumn(text: string): readonly [string, string] {
  const [header, meaning] = pair(text, "=", "--column HEADER=MEANING");
  if (columnOf(meaning).kind === "unknown") throw usageError(`--column ${text}: expected ${COLUMN_FORMS}`);
  return [headerKey(header), meaning];
}

function chosen(hosts: readonly Host[], { select = "*", skipVar = [] }: LoadOptions): readonly Host[] {
  const selected = selectDevices(select, hosts);
  if (selected.kind === "error")
    throw new CliError({ code: "usage", message: "invalid --select", diagnostics: selected.diagnostics });
  return selected.value.map((host) => {
    const variables = Object.entries(host.variables).filter(
      ([name]) => !skipVar.some((pattern) => matchesWildcard(pattern, name)),
    );
    return { ...host, variables: Object.fromEntries(variables) };
  });
}

/** Of two rows with one name, neither is used. */
function entriesOf(hosts: readonly Host[], defaults: Omit<InventoryDevice, "name">): readonly HostEntry[] {
  const last = new Map(hosts.map((host) => [host.name, host]));
  const first = new Map([...hosts].reverse().map((host) => [host.name, host]));
  return hosts.map((host) => {
    const device = deviceOf(host, defaults);
    if ("problem" in device) return { host, row: failedRow("invalid-row", device.problem) };
    const other = [first.get(host.name), last.get(host.name)].find((each) => each !== host);
    return other === undefined
      ? { host, device, row: { action: "unchanged", changes: [] } }
      : { host, row: failedRow("name-taken", `also listed at ${other.source}`) };
  });
}

type Options = Pick<InventoryRequest, "replace" | "moduleFolder">;

/** Replaces the previewed row of each entry by its result. */
function applyInventory(session: Session, entries: readonly Entry[], options: Options): Promise<void> {
  return applyInBatches(entries, INVENTORY_BATCH, (batch, progress) => applyBatch(session, batch, options, progress));
}

async function applyBatch(
  session: Session,
  batch: readonly Entry[],
  options: Options,
  progress: string,
): Promise<void> {
  const body = { ...options, devices: batch.map(({ device }) => device) };
  const { rows, run } = await session.api.call("POST /v1/inventory", { body });
  const failures = run === undefined ? [] : (await waitForRun(session, "inventory", run, progress)).failures;
  for (const [index, entry] of batch.entries()) {
    const row = rows[index] ?? entry.row;
    const failure = failures.find(({ device }) => device === row.contact);
    entry.row = failure === undefined ? row : failedRow(failure.code, failure.message);
  }
}
