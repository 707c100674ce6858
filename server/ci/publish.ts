/** Writes a job's comment and commit statuses to the forge. */
import type { CommitStatus, ForgeComment } from "../forges/forge.ts";
import { jsonDigest } from "./change-digest.ts";
import type { CiContext } from "./ci-context.ts";
import type { CiJob } from "./ci-log.ts";

export interface Status extends Pick<CommitStatus, "state" | "description"> {
  readonly check: "plan" | "review" | "apply";
}

export interface Report {
  readonly statuses: readonly Status[];
  /** Absent: the comment stays as it is. */
  readonly text?: string | undefined;
}

/** Returns the comment's URL. A success waits for its comment; any other status does not. */
export async function publish(
  { forge }: CiContext,
  { commit: { id, pullRequest }, directory }: CiJob,
  { text, statuses }: Report,
  onShown?: (comment: ForgeComment) => Promise<void>,
): Promise<string | undefined> {
  const set = ({ check, ...status }: Status, url = pullRequest?.url): Promise<void> =>
    forge.setStatus(id, { ...status, context: `tenure/${check} (${directory})`, url });
  for (const status of statuses) if (status.state !== "success") await set(status);
  const comment =
    pullRequest && text !== undefined
      ? await forge.putComment(pullRequest.number, jsonDigest([directory]), text)
      : undefined;
  if (comment !== undefined) await onShown?.(comment);
  for (const status of statuses) if (status.state === "success") await set(status, comment?.url);
  return comment?.url;
}
