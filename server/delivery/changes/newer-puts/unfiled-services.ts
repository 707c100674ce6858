/** Port edits and forms create services that belong to a directory, although no file has them until the next pull. */
import type { Diagnostic } from "../../../../model/diagnostic.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import { type SubmittedFiles, isSubmitted } from "../../../../services/documents/origins.ts";
import { refusal } from "../../../inventory/compile-context.ts";

export type UnfiledDiagnosticCode = "not-pulled";

/**
 * Gives the notices of a directory put. `absent` are the stored services that it does not define, and `replaced` those whose
 * file takes the place of a newer put. Such a file would take back the port that was split from it, so it is refused.
 */
export function checkUnfiled(
  submission: SubmittedFiles,
  absent: readonly ServiceState[],
  replaced: readonly string[],
): readonly string[] {
  const unfiled = absent.filter(({ details }) => details?.unfiled && isSubmitted(submission, details.origin));
  const errors = unfiled.flatMap(({ name, details }): Diagnostic<UnfiledDiagnosticCode> | [] => {
    const source = details?.unfiled?.splitFrom;
    if (source === undefined || !replaced.includes(source)) return [];
    const message = `a port edit split service ${name} from ${source}, and the file of ${source} would undo that`;
    const remedy = "add the edit to the files with tenure pull DIR, or revert its change";
    return { code: "not-pulled", severity: "error", message, places: [], remedy };
  });
  if (errors.length > 0) throw refusal(errors);
  if (unfiled.length === 0) return [];
  const names = namesText(unfiled.map(({ name }) => name));
  return [`These new services are in no file yet, and stay: ${names}. Run: tenure pull DIR`];
}
