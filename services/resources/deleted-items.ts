/** Completes mapped resources with the list items that left their documents, and the settings that move on from them. */
import { grouped } from "../../model/grouped.ts";
import type { Schema } from "../../model/schema.ts";
import { KINDS } from "../../resources/families.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { ownedIn } from "../ownership/apply-changes.ts";
import { carriedSettings } from "./carried-settings.ts";
import type { MappedResource } from "./resource-yields.ts";
import { pathsAndAncestors } from "../../model/path.ts";

interface Submitted {
  /** By instance, the yields of its rules. */
  readonly replaced: ReadonlyMap<string, readonly Yield[]>;
  readonly desired: Pick<DesiredDevice, "items" | "links">;
}

/** Deletes the earlier list items that the service no longer states. */
export function withDeletedItems(
  all: readonly MappedResource[],
  { replaced, desired }: Submitted,
  schema: Schema,
): readonly MappedResource[] {
  return [...grouped(all, ({ service }) => service)].flatMap(([service, own]) => {
    if (own.every(({ edit }) => edit === undefined || edit.earlierItems.size + edit.successors.length === 0))
      return own;
    const output = [...(replaced.get(service) ?? []), ...own.flatMap(({ yields }) => yields)];
    const stated = pathsAndAncestors(output.flatMap(({ text, absent }) => (absent ? [] : text)));
    return own.map((each) => {
      const { edit, resource } = each;
      if (edit === undefined) return each;
      const gone = [...edit.earlierItems.keys()].filter((path) => !stated.has(path) && desired.items.has(path));
      const carries = (path: string): boolean =>
        KINDS.get(resource.rule.kind)?.lists?.[edit.earlierItems.get(path) ?? ""]?.carries === true;
      const replacement = {
        gone: gone.filter(carries),
        listed: [...edit.listItems.keys()],
        successors: edit.successors,
        yields: each.yields,
      };
      const yields = [...each.yields, ...carriedSettings(schema, desired, replacement)];
      return { ...each, yields, edit: { ...edit, drops: [...edit.drops, ...gone] } };
    });
  });
}

/** A value that is only carried gives way to one that a later mapping writes, whatever the order of the services. */
export function withoutSuperseded(all: readonly MappedResource[]): readonly MappedResource[] {
  if (!all.some(({ yields }) => yields.some(({ once }) => once))) return all;
  const last = new Map(all.flatMap((each) => ownedIn(each.yields).map(({ text }) => [text, each])));
  return all.map((each) => ({
    ...each,
    yields: each.yields.filter(({ once, text }) => !once || last.get(text) === each),
  }));
}
