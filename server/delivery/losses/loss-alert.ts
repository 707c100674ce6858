import type { Alert } from "../../../contract/api/system/views.ts";
import { ACCEPT_COMMAND } from "../../../graph/losses/loss-log.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { timestampText } from "../../../plan/text/time-text.ts";

export const RESUME_COMMAND = "tenure admin store resume";

const REDO_ADVICE = "More may be lost than is known. Repeat recent removals of users, changes of roles and pauses";

/** For a loss that is accepted. */
export function redoAdvice({ users }: GraphStore, keepsTokens: true | undefined): string {
  if (users.table.tokens.length === 0) return REDO_ADVICE;
  return keepsTokens
    ? `${REDO_ADVICE}. Personal tokens are kept, so repeat their recent revocations too`
    : `${REDO_ADVICE}. All personal tokens are revoked. To issue new ones, run on the server without TENURE_TOKEN: tenure token create --user NAME`;
}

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

export function pauseAlerts({ losses }: GraphStore): readonly Alert[] {
  if (!losses.isPaused) return [];
  return [
    {
      code: "server-paused",
      severity: "warning",
      message: "this server was restored from a backup, and is paused",
      details: [
        "It runs no drift checks, webhooks, syncs, backups or prunes, and plans no change by itself",
        "It does not recover the changes that were being applied at the time of the backup",
      ],
      remedy: `Make sure that the original server is stopped, then run: ${RESUME_COMMAND}`,
    },
  ];
}
