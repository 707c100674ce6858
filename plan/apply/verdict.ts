/** The conclusions that can be drawn from the evidence about a device. */
import type { Operation } from "../operation.ts";
import { differencesLine } from "./differences.ts";
import type { Live } from "./verify-change.ts";

export interface FinalVerdict {
  readonly kind: "applied" | "not-applied" | "rolled-back" | "compensated" | "compensation-refused" | "unknown";
  /** Operations towards the state that the outcome names. None: the whole read equals that state. */
  readonly differences: readonly Operation[];
  /** Sentences for the message. */
  readonly says: readonly string[];
}

export type Verdict =
  | FinalVerdict
  /** The device's timer or a cancel has yet to undo the change. */
  | { readonly kind: "pending" }
  | {
      readonly kind: "compensate";
      readonly operations: readonly Operation[];
      /** The inverse of accepted operations that the device does not show. */
      readonly unseen: readonly Operation[];
      /** On a CLI device, the paths of other people's lines, which no command may remove. */
      readonly spared?: readonly string[];
    };

/** A `direct` device has no rollback that could explain it. */
export const REMOVED_BY_OTHERS =
  "The change was written, and then removed out of band or by a restart. Tenure sent no undo";

/** Tenure cannot know who made the differences, so it only names them. */
export function undone(
  kind: FinalVerdict["kind"],
  differences: readonly Operation[],
  live: Live,
  says: readonly string[],
): FinalVerdict {
  const named = `The device differs from its configuration before the plan; Tenure did not change this back: ${differencesLine(differences, live.tree)}`;
  return { kind, differences, says: differences.length === 0 ? says : [...says, named] };
}
