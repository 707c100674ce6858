/** What the search for the rest and the count of the share both know about a device. */
import type { Item } from "../../model/item.ts";
import type { ServiceLink } from "../desired-state.ts";
import { configValues } from "./config-values.ts";
import { ListEntries } from "./native-settings/list-entries.ts";
import type { ResourceSource } from "./resource-candidates.ts";
import { type SchemaFinder, schemaFinder } from "./schema-finder.ts";
import type { DiscoveryTarget } from "./trials.ts";
import { type WithheldFinder, withheldFinder } from "./withheld-nodes.ts";

export interface Survey extends ValueSurvey {
  readonly source: ResourceSource;
  /** Of `source.config`. */
  readonly entries: ListEntries;
}

export interface ValueSurvey {
  readonly target: DiscoveryTarget;
  readonly schemaOf: SchemaFinder;
  readonly withheld: WithheldFinder;
  /** By path. */
  readonly values: ReadonlyMap<string, Item>;
  /** The nodes that services hold. */
  readonly owned: ReadonlySet<string>;
  /** The nodes that the links own, and the `existing` secrets, on which a document only depends. */
  readonly heldBy: (links: readonly Link[]) => ReadonlySet<string>;
}

type Link = Pick<ServiceLink, "path" | "relation" | "absent">;

export function surveyDevice(target: DiscoveryTarget, source: ResourceSource): Survey {
  return { ...surveyValues(target), source, entries: new ListEntries() };
}

export function surveyValues(target: DiscoveryTarget): ValueSurvey {
  const { schema, desired } = target;
  const schemaOf = schemaFinder(schema);
  const items = [...desired.items.values()].map(({ item }) => item);
  const isSecret = (path: string): boolean => {
    const node = schemaOf(path);
    return node !== undefined && target.isSecret(node);
  };
  const heldBy = (links: readonly Link[]): ReadonlySet<string> => {
    const present = links.filter(({ absent }) => absent !== true);
    return new Set(present.flatMap(({ path, relation }) => (relation === "owns" || isSecret(path) ? path : [])));
  };
  return {
    target,
    schemaOf,
    withheld: withheldFinder(target, schemaOf),
    values: configValues(items, schemaOf),
    owned: heldBy(desired.links),
    heldBy,
  };
}
