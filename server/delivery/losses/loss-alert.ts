import type { Alert } from "../../../contract/api/system/views.ts";
import { ACCEPT_COMMAND } from "../../../graph/losses/loss-log.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { timestampText } from "../../../plan/text/time-text.ts";

export const REDO_ADVICE =
  "More may be lost than is known. Repeat recent removals of users, changes of roles, revocations of tokens and pauses";

export function lossAlerts({ losses: { unaccepted } }: GraphStore, zone: string): readonly Alert[] {
  if (unaccepted === undefined) return [];
  const noticed = timestampText(unaccepted.noticed, zone);
  return [
    {
      code: "data-lost",
      severity: "error",
      message: `stored data was lost (noticed ${noticed}). Changes are refused and plans are stopped; devices roll back unconfirmed commits`,
      details: [...unaccepted.evidence, REDO_ADVICE],
      remedy: `To continue without the data, run: ${ACCEPT_COMMAND}`,
    },
  ];
}
