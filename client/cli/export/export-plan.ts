/** `export --plan`: what each device of a plan is expected to run afterwards. */
import { fetchHeader } from "../plans/plan-file.ts";
import type { Session } from "../session.ts";
import { type DeviceChoice, GUESSED, acceptGuessedSecrets, deviceProblem, inventoryOf } from "./export-devices.ts";
import { type DeviceProblem, type ExportReport, fileText, writeExported } from "./export-files.ts";

export async function exportPlan(
  session: Session,
  folder: string,
  id: string,
  { isSelected, isAccepted }: DeviceChoice,
): Promise<ExportReport> {
  const { plan, digest } = await session.api.call("GET /v1/plans/:plan", { params: { plan: id } });
  const { sections, unread = [] } = await fetchHeader(session, digest);
  const { fileOf } = await inventoryOf(session);
  const files: string[] = [];
  const reason = "not exported, because the plan could not read it";
  const problems: DeviceProblem[] = unread.filter(isSelected).map((device) => ({ device, reason }));

  async function write(device: string): Promise<void> {
    const expected = await session.api.call("GET /v1/plans/:plan/expected/:device", { params: { plan, device } });
    if (expected.guessesSecrets && !isAccepted(device)) {
      problems.push({ device, reason: GUESSED });
      return;
    }
    if (expected.guessesSecrets) await acceptGuessedSecrets(session, device);
    await writeExported(folder, fileOf(device), fileText(`Configuration of ${device} after plan ${plan}`, expected));
    files.push(fileOf(device));
  }

  for (const device of Object.keys(sections).filter(isSelected))
    await write(device).catch((error: unknown) => problems.push(deviceProblem(device, error)));
  return { files, problems };
}
