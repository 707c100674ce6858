/** Why a device would not accept a command. No text here quotes the command, which may have a secret. */
import type { ConfigLine } from "./state.ts";

export interface Refusal {
  readonly kind: "refused";
  readonly cause: "syntax" | "ambiguous" | "precondition" | "value";
  readonly reason: string;
  readonly remedy: string;
  /** The lines that must be removed first. */
  readonly blockers: readonly ConfigLine[];
  /** The lines that must be set first, as selectors. */
  readonly missing: readonly string[];
}

/** The reason for a command that has the keywords of a pattern, and other values. */
export const MISFIT = "its values do not fit the command";

/** Ends a prediction from any depth of spellings and effects. */
export class Refused extends Error {
  readonly refusal: Refusal;

  constructor(
    cause: Refusal["cause"],
    reason: string,
    remedy: string,
    lines: Partial<Pick<Refusal, "blockers" | "missing">> = {},
  ) {
    super(reason);
    this.refusal = { kind: "refused", cause, reason, remedy, blockers: [], missing: [], ...lines };
  }
}

export function quoted({ blocks, text }: ConfigLine): string {
  return JSON.stringify([...blocks, text].join(" > "));
}
