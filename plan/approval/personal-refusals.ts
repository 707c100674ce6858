/** The refusals of an approval that concern the person, and not the plan. */
import { oneOfText } from "../text/value-text.ts";

const PERSONAL: ReadonlySet<string | undefined> = new Set([
  "forbidden",
  "author",
  "issued-by-author",
  "already-approved",
  "wrong-approver",
]);

export function isPersonalRefusal(code: string | undefined): boolean {
  return PERSONAL.has(code);
}

export function askApproverText(approvers: readonly string[] | undefined, command: string): string {
  const whom = approvers === undefined || approvers.length === 0 ? "another approver" : oneOfText(approvers);
  return `ask ${whom} to run: ${command}`;
}
