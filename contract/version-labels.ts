/** How the audit log, events, the CLI and the console describe a version of a running configuration. */
import type { RunningVersion, VersionAuthor } from "./api/running/views.ts";
import { peopleText } from "./attribution.ts";

export function authorText(author: VersionAuthor): string {
  switch (author.kind) {
    case "plan":
      return `${peopleText(author.user, author)} (${author.undo ? "undo of " : ""}plan ${author.plan})`;
    case "device":
      return `${author.user} (on the device)`;
    case "unknown":
      return "unknown";
  }
}

export function changeText({ version, added, removed = 0 }: RunningVersion): string {
  if (added !== undefined) return `+${String(added)} -${String(removed)}`;
  return version === 1 ? "first read" : "not compared";
}
