/** Adopted filters often end with an entry that matches everything. An edit behind it has no effect. */
import type { ResourceRequest } from "../family.ts";
import { type AclSpec, matchesAll } from "../kinds/acl.ts";
import type { PolicySpec } from "../kinds/policy.ts";
import { type FilterEntry, entryName, meaningOf } from "./entry-places.ts";
import { unlessEmpty } from "./whole-objects.ts";

type Rule = FilterEntry & { readonly action: string };

export function warnOfHiddenEntries(request: ResourceRequest<AclSpec>): void {
  warnOfHidden(request, "entries", ({ entries }) => from(entries, matchesAll));
}

export function warnOfHiddenStatements(request: ResourceRequest<PolicySpec>): void {
  warnOfHidden(request, "statements", ({ statements }) =>
    from(statements, ({ match = {}, action }) => action !== "continue" && unlessEmpty(match) === undefined),
  );
}

function from<Entry>(entries: readonly Entry[], isFirst: (entry: Entry) => boolean): Entry[] {
  const index = entries.findIndex(isFirst);
  return index < 0 ? [] : entries.slice(index);
}

/** `tailOf` gives the first rule that matches everything, and those behind it. */
function warnOfHidden<Spec extends AclSpec | PolicySpec>(
  { root, spec, previous, present }: ResourceRequest<Spec>,
  field: "entries" | "statements",
  tailOf: (spec: Spec) => readonly Rule[],
): void {
  const [final, ...hidden] = tailOf(spec);
  if (final === undefined) return;
  const before = previous ?? present?.spec;
  const known = new Set(before && tailOf(before).slice(1).map(meaningOf));
  const name = entryName(final);
  const cause = `${name === undefined ? "an entry" : `${field === "entries" ? "entry" : "statement"} ${name}`} matches everything`;
  if (hidden.some((rule) => !known.has(meaningOf(rule))))
    root.warn(field, `${cause}, so the ${field} after it have no effect`);
  if (before?.otherwise !== undefined && spec.otherwise !== before.otherwise && spec.otherwise !== final.action)
    root.warn("otherwise", `${cause}, so otherwise has no effect`);
}
