/** The values of a device that no service states. `tenure status` and `tenure pull` both start from these. It makes no trial. */
import type { DesiredItem } from "../../model/item.ts";
import { hasDefaultValue } from "./config-values.ts";
import type { ValueSurvey } from "./survey.ts";

export interface UnstatedValue {
  readonly path: string;
  /** The revision that gave it. */
  readonly since: number;
  readonly isDefault: boolean;
  /** No document may state it. */
  readonly isWithheld: boolean;
  /** A document would refer to it as `existing`. */
  readonly isSecret: boolean;
}

/** By a load, another manual edit or accepted drift. */
export function isEdited(desired: DesiredItem | undefined): boolean {
  return desired?.setBy.kind === "edit" || desired?.setBy.kind === "accept";
}

/**
 * An adopted resource only depends on many of the nodes that it would create. It also depends on the objects that it
 * refers to, so an edited node counts as stated only if a service owns it.
 */
export function unstatedValues({ target, values, owned, withheld, schemaOf }: ValueSurvey): readonly UnstatedValue[] {
  const { items, links } = target.desired;
  const resources = new Set(target.services.flatMap(({ name, isResource }) => (isResource ? name : [])));
  const needed = new Set(links.flatMap(({ service, path, absent }) => (resources.has(service) && !absent ? path : [])));
  return [...values].flatMap(([path, item]) => {
    const desired = items.get(path);
    if (owned.has(path) || (needed.has(path) && !isEdited(desired))) return [];
    const reason = withheld(path)?.reason;
    if (reason === "reserved") return [];
    const node = schemaOf(path);
    return {
      path,
      since: desired?.since ?? 0,
      isDefault: hasDefaultValue(item, node),
      isWithheld: reason !== undefined,
      isSecret: reason === undefined && node !== undefined && target.isSecret(node),
    };
  });
}
