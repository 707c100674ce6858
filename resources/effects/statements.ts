/** The facts that several sources of effects report. They are merged and filtered by code, never by their wording. */

export interface Fact {
  /**
   * `changed`: the object changes in a way that its spec does not show. `refiltered`: a filter or its use changes, which
   * a comparison of the filters can tell more exactly.
   */
  readonly code: "removed" | "changed" | "lost-member" | "refiltered";
  /** The label of the object. */
  readonly subject: string;
  readonly member?: string;
}

export interface Statement {
  readonly message: string;
  readonly fact?: Fact;
}

export function asStatement(sentence: string | Statement): Statement {
  return typeof sentence === "string" ? { message: sentence } : sentence;
}

export function removal(label: string, message = `${label} is removed`): Statement {
  return { message, fact: { code: "removed", subject: label } };
}

export function refiltered(message: string): Statement {
  return { message, fact: { code: "refiltered", subject: message } };
}

export function removalWhileUsed(label: string, users: string): Statement {
  return removal(label, `${label} is removed, but is still used by ${users}`);
}

/** `shownName` is the LAG's name in the message. */
export function lostMember(label: string, member: string, shownName = label): Statement {
  return { message: `${shownName} loses member ${member}`, fact: { code: "lost-member", subject: label, member } };
}

export function factKey({ code, subject, member }: Fact): string {
  return JSON.stringify([code, subject, member]);
}
