/** The facts that several sources of effects report. They are merged and filtered by code, never by their wording. */
import { type CodedText, coded } from "../../model/coded-text.ts";

export interface Fact {
  /** `changed`: the object changes in a way that its spec does not show. */
  readonly code: "removed" | "changed" | "lost-member";
  /** The label of the object. */
  readonly subject: string;
  readonly member?: string;
}

export interface Statement extends CodedText {
  readonly fact?: Fact;
}

export function removal(label: string, message = `${label} is removed`): Statement {
  return { ...coded("removed", [label], message), fact: { code: "removed", subject: label } };
}

export function removalWhileUsed(label: string, users: readonly string[], usersText: string): Statement {
  const message = `${label} is removed, but is still used by ${usersText}`;
  return { ...removal(label), ...coded("removed-while-used", [label, users], message) };
}

/** `shownName` is the LAG's name in the message. */
export function lostMember(label: string, member: string, shownName = label): Statement {
  const text = coded("lost-member", [label, member], `${shownName} loses member ${member}`);
  return { ...text, fact: { code: "lost-member", subject: label, member } };
}

export function factKey({ code, subject, member }: Fact): string {
  return JSON.stringify([code, subject, member]);
}
