import { visibleText } from "../../model/visible-text.ts";
import type { RevisionFacts, RevisionKind } from "../documents/revision-facts.ts";

const LONGEST_COMMENT = 200;

const KIND_WORDS: Readonly<Partial<Record<RevisionKind, string>>> = {
  accept: "accepted drift",
  import: "import",
  put: "service put",
  edit: "manual edit",
  remove: "removal",
  rollback: "rollback",
  revert: "revert",
  refresh: "service refresh",
  record: "recorded change",
};

/** `revision 12 (accepted drift) by anna: "leaked routes"`. One line without control characters; Markdown needs `markdownText`. */
export function revisionText(facts: RevisionFacts): string {
  const { revision, kind, agent } = facts;
  const [author, comment] = [facts.requestedBy ?? facts.author, facts.title ?? facts.comment];
  const words = kind && KIND_WORDS[kind];
  const characters = Array.from(comment ?? "");
  const shown = characters.slice(0, LONGEST_COMMENT).join("") + (characters.length > LONGEST_COMMENT ? "..." : "");
  return visibleText(
    `revision ${revision}${words ? ` (${words})` : ""}${author ? ` by ${author}` : ""}${agent ? ` (agent ${agent})` : ""}${shown && `: ${JSON.stringify(shown)}`}`,
  );
}
