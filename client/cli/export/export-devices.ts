/** What all exports share: the choice of devices, and the failure of one device, which must not stop the others. */
import type { ExportedDevice } from "../../../contract/api/export/views.ts";
import { CliError } from "../../cli-error.ts";
import type { Session } from "../session.ts";
import { type DeviceProblem, type ExportReport, fileNamer } from "./export-files.ts";
import { timeText } from "../output/value-text.ts";

export interface DeviceChoice {
  readonly isSelected: (name: string) => boolean;
  /** The command line accepts that its secrets are guessed. */
  readonly isAccepted: (name: string) => boolean;
}

export interface Inventory {
  /** Also the removed ones. */
  readonly all: readonly ExportedDevice[];
  readonly fileOf: (name: string) => string;
}

export const GUESSED =
  "not exported, because its profile guesses secrets. Check the output of tenure show DEVICE --running, then add --accept-guessed-secrets DEVICE";

const LOST = new Set(["pruned", "document-missing", "document-damaged"]);
const ABOUT_DEVICE = new Set([
  ...LOST,
  "NotImported",
  "never-read",
  "no-space",
  "not-expressible",
  "secret-unreadable",
  "unknown-profile",
  "unknown-version",
  "internal",
]);

export async function inventoryOf({ api }: Session): Promise<Inventory> {
  const all = await api.call("GET /v1/running/devices");
  return { all, fileOf: fileNamer(all.filter(({ removed }) => !removed).map(({ name }) => name)) };
}

/** Records it in the audit log. Returns the user's name as the server knows it. */
export async function acceptGuessedSecrets({ api }: Session, device: string): Promise<string> {
  const { actor } = await api.call("POST /v1/devices/:device/accept-guessed-secrets", { params: { device } });
  return actor;
}

/** `write` returns the name of the device's file. */
export async function writeEach<Device extends { readonly name: string }>(
  devices: readonly Device[],
  write: (device: Device) => Promise<string>,
): Promise<ExportReport> {
  const files: string[] = [];
  const problems: DeviceProblem[] = [];
  for (const device of devices) {
    try {
      files.push(await write(device));
    } catch (error) {
      problems.push(deviceProblem(device.name, error));
    }
  }
  return { files, problems };
}

/** Throws an error that is not about one device, such as that of a stopped server. */
export function deviceProblem(device: string, error: unknown): DeviceProblem {
  if (!(error instanceof CliError && ABOUT_DEVICE.has(error.body.code))) throw error;
  return { device, reason: `not exported: ${error.body.message}` };
}

/** A later export would not get the version either. */
export function isLostVersion(error: unknown): error is CliError {
  return error instanceof CliError && LOST.has(error.body.code);
}

/** The devices whose files may lack a change. That is expected of a paused device, so it gives only a warning. */
export function outdatedFiles(
  devices: readonly ExportedDevice[],
): Required<Pick<ExportReport, "problems" | "warnings">> {
  const outdated = (paused: boolean): readonly DeviceProblem[] =>
    devices.flatMap((each) => {
      const reason = each.removed || each.paused !== paused ? undefined : outdatedReason(each);
      return reason === undefined ? [] : { device: each.name, reason };
    });
  const missed = devices.flatMap(({ name, missed: read, removed }) =>
    read === undefined || removed ? [] : { device: name, reason: `its latest read was not recorded: ${read.reason}` },
  );
  return { problems: [...missed, ...outdated(false)], warnings: outdated(true) };
}

function outdatedReason({ readAt, readError, isOverdue }: ExportedDevice): string | undefined {
  if (readAt === undefined) return undefined;
  const from = `its file is from ${timeText(readAt)}`;
  if (readError !== undefined) return `${from}, and a later read failed: ${readError}`;
  return isOverdue ? `${from}, and it has not been read since. Run: tenure drift DEVICE` : undefined;
}
