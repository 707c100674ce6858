/** A preview cannot know the numbers of the revisions that the steps before it will get. */

const REVISION_MEMBERS: ReadonlySet<string> = new Set(["revision", "since", "existedSince", "keptSince", "decision"]);

/** These hold configuration or parameters, whose own members may have any name. */
const DATA_MEMBERS: ReadonlySet<string> = new Set([
  "before",
  "after",
  "default",
  "value",
  "existedValue",
  "required",
  "found",
  "parameters",
  "resources",
  "checks",
  "inputs",
]);

/** A plan document or revision body without its revision numbers. The result is only for comparing. */
export function withoutRevisions<Document>(document: Document): Document {
  if (Array.isArray(document)) return document.map(withoutRevisions) as Document;
  if (typeof document !== "object" || document === null) return document;
  const members = Object.entries(document as Record<string, unknown>).filter(([name]) => !REVISION_MEMBERS.has(name));
  return Object.fromEntries(
    members.map(([name, value]) => [name, DATA_MEMBERS.has(name) ? value : withoutRevisions(value)]),
  ) as Document;
}
