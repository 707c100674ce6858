/** `export --running`: the files of the latest versions. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ExportedDevice } from "../../../contract/api/export/views.ts";
import type { Session } from "../session.ts";
import {
  type DeviceChoice,
  GUESSED,
  acceptGuessedSecrets,
  inventoryOf,
  outdatedFiles,
  writeEach,
} from "./export-devices.ts";
import { type DeviceProblem, type ExportReport, fileText, writeExported } from "./export-files.ts";

interface Chosen {
  /** Those that have a version and are not held back. Some may be removed. */
  readonly chosen: readonly ExportedDevice[];
  readonly problems: readonly DeviceProblem[];
  readonly warnings: readonly DeviceProblem[];
}

export function chooseRunning(
  selected: readonly ExportedDevice[],
  isAccepted: (device: ExportedDevice) => boolean,
): Chosen {
  const obstacle = (device: ExportedDevice): string | undefined => {
    if (device.damage !== undefined) return `not exported: ${device.damage}`;
    if (device.latest === undefined) return "not exported, because it was never read. Run: tenure import DEVICE";
    return device.guessesSecrets && !isAccepted(device) ? GUESSED : undefined;
  };
  const chosen = selected.filter((each) => obstacle(each) === undefined);
  const heldBack = selected.flatMap((each) => {
    const reason = obstacle(each);
    return reason === undefined || each.removed ? [] : { device: each.name, reason };
  });
  const { problems, warnings } = outdatedFiles(chosen);
  return { chosen, problems: [...heldBack, ...problems], warnings };
}

export async function versionText({ api }: Session, device: ExportedDevice, version?: number): Promise<string> {
  const params = { device: device.device };
  const query = { version };
  const { text, omitted } = await api.call("GET /v1/devices/:device/running/config", { params, query });
  return fileText(`Running configuration of ${device.name}`, { ...device, text, omitted });
}

export async function exportRunning(session: Session, folder: string, choice: DeviceChoice): Promise<ExportReport> {
  const { all, fileOf } = await inventoryOf(session);
  const selected = all.filter(({ name, removed }) => !removed && choice.isSelected(name));
  const { chosen, problems, warnings } = chooseRunning(selected, ({ name }) => choice.isAccepted(name));
  const written = await writeEach(chosen, async (device) => {
    const file = fileOf(device.name);
    if (device.guessesSecrets && !existsSync(join(folder, file))) await acceptGuessedSecrets(session, device.device);
    await writeExported(folder, file, await versionText(session, device));
    return file;
  });
  return { files: written.files, problems: [...problems, ...written.problems], warnings };
}
