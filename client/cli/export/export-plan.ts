/** `export --plan`: what each device of a plan is expected to run afterwards. */
import { fetchHeader } from "../plans/plan-file.ts";
import type { Session } from "../session.ts";
import { type DeviceProblem, type ExportReport, fileNamer, fileText, writeExported } from "./export-files.ts";
import { type DeviceChoice, GUESSED } from "./export-running.ts";

export async function exportPlan(
  session: Session,
  folder: string,
  id: string,
  { isSelected, isAccepted }: DeviceChoice,
): Promise<ExportReport> {
  const { plan, digest } = await session.api.call("GET /v1/plans/:plan", { params: { plan: id } });
  const { sections, unread = [] } = await fetchHeader(session, digest);
  const fileOf = fileNamer(Object.keys(sections));
  const files: string[] = [];
  const reason = "not exported, because the plan could not read it";
  const problems: DeviceProblem[] = unread.filter(isSelected).map((device) => ({ device, reason }));
  for (const device of Object.keys(sections).filter(isSelected)) {
    const expected = await session.api.call("GET /v1/plans/:plan/expected/:device", { params: { plan, device } });
    if (expected.guessesSecrets && !isAccepted(device)) {
      problems.push({ device, reason: GUESSED });
      continue;
    }
    await writeExported(folder, fileOf(device), fileText(`Configuration of ${device} after plan ${plan}`, expected));
    files.push(fileOf(device));
  }
  return { files, problems };
}
