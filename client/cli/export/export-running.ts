/** `export --running`: the files of the latest versions. */
import type { ExportedDevice } from "../../../contract/api/export/views.ts";
import type { Session } from "../session.ts";
import { type DeviceProblem, type ExportReport, fileNamer, fileText, writeExported } from "./export-files.ts";

export interface DeviceChoice {
  readonly isSelected: (name: string) => boolean;
  /** Somebody has accepted that its secrets are guessed. */
  readonly isAccepted: (name: string) => boolean;
}

export interface RunningExport {
  readonly all: readonly ExportedDevice[];
  /** Those that are selected, have a version and are not held back. Some may be removed. */
  readonly chosen: readonly ExportedDevice[];
  readonly problems: readonly DeviceProblem[];
  readonly fileOf: (name: string) => string;
}

export const GUESSED =
  "not exported, because its profile guesses secrets. Check the output of tenure show DEVICE --running, then add --accept-guessed-secrets DEVICE";

export async function runningExport(
  session: Session,
  { isSelected, isAccepted }: DeviceChoice,
): Promise<RunningExport> {
  const all = await session.api.call("GET /v1/running/devices");
  const obstacle = ({ name, latest, damage, removed, guessesSecrets }: ExportedDevice): string | undefined => {
    if (damage !== undefined) return `not exported: ${damage}`;
    if (latest === undefined) return "not exported, because it was never read. Run: tenure import DEVICE";
    // The accepted name may have passed to another device.
    return guessesSecrets && (removed || !isAccepted(name)) ? GUESSED : undefined;
  };
  const selected = all.filter(({ name }) => isSelected(name));
  const problems = selected.flatMap((each) => {
    const reason = obstacle(each) ?? (each.missed && `its latest read was not recorded: ${each.missed.reason}`);
    return reason === undefined || each.removed ? [] : { device: each.name, reason };
  });
  const fileOf = fileNamer(all.filter(({ removed }) => !removed).map(({ name }) => name));
  return { all, chosen: selected.filter((each) => obstacle(each) === undefined), problems, fileOf };
}

export async function versionText({ api }: Session, device: ExportedDevice, version?: number): Promise<string> {
  const params = { device: device.device };
  const { text, omitted } = await api.call("GET /v1/devices/:device/running/config", { params, query: { version } });
  return fileText(`Running configuration of ${device.name}`, { ...device, text, omitted });
}

export async function exportRunning(session: Session, folder: string, choice: DeviceChoice): Promise<ExportReport> {
  const { chosen, problems, fileOf } = await runningExport(session, choice);
  const files: string[] = [];
  for (const device of chosen.filter(({ removed }) => !removed)) {
    await writeExported(folder, fileOf(device.name), await versionText(session, device));
    files.push(fileOf(device.name));
  }
  return { files, problems };
}
