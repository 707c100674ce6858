/** The values of a device that a document could state and to which no service has a link. It makes no trial. */
import { hasDefaultValue } from "./config-values.ts";
import { surveyValues } from "./survey.ts";
import type { DiscoveryTarget } from "./trials.ts";

export interface UnstatedValue {
  readonly path: string;
  /** The revision that gave it. */
  readonly since: number;
  readonly isDefault: boolean;
  /** A document would refer to it as `existing`. */
  readonly isSecret: boolean;
}

export function unstatedValues(target: DiscoveryTarget): readonly UnstatedValue[] {
  const { items, links } = target.desired;
  const { values, owned, withheld, schemaOf } = surveyValues(target);
  // An adopted resource only depends on many of the nodes that it would create.
  const resources = new Set(target.services.flatMap(({ name, isResource }) => (isResource ? name : [])));
  const needed = new Set(links.flatMap(({ service, path, absent }) => (resources.has(service) && !absent ? path : [])));
  return [...values].flatMap(([path, item]) => {
    if (owned.has(path) || needed.has(path) || withheld(path) !== undefined) return [];
    const node = schemaOf(path);
    return {
      path,
      since: items.get(path)?.since ?? 0,
      isDefault: hasDefaultValue(item, node),
      isSecret: node !== undefined && target.isSecret(node),
    };
  });
}
