/** For objects that must be understood completely, such as the entries of a filter. */
import type { Found, Unread } from "../family.ts";
import type { Kind } from "../kinds/kind.ts";
import type { ConfigNode } from "./config-node.ts";

/** A leaf's value without the module or prefix of an identity. */
export function localValue(node: ConfigNode, path: string): string | undefined {
  return node.value(path)?.replace(/^[A-Za-z_][\w.-]*:(?=[A-Za-z_][\w.-]*$)/u, "");
}

/** The first node below `node` that `known` does not list, as `PATH` or, for one value only, as `PATH=VALUE`. */
export function unknownSetting(node: ConfigNode, known: readonly string[], prefix = ""): string | undefined {
  for (const child of node.children()) {
    const path = prefix + child.name;
    const value = localValue(child, "");
    if (known.includes(path) || known.includes(`${path}=${value ?? ""}`)) continue;
    const found = value !== undefined || child.keys.length > 0 ? path : unknownSetting(child, known, `${path}/`);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The object if the kind accepts the values that were read and there is no `problem`. */
export function checked<Spec>(
  kind: Kind<Spec>,
  spec: Spec,
  nodes: readonly ConfigNode[],
  problem?: string,
): Found<Spec> | Unread {
  const parsed = kind.schema.safeParse(spec);
  if (problem === undefined && parsed.success) return { spec: parsed.data, nodes };
  const issue = parsed.error?.issues[0];
  return {
    ...kind.identify(spec),
    nodes,
    reason: problem ?? `${issue?.path.join(".") ?? ""}: ${issue?.message ?? ""}`,
  };
}

/** Ignores the order of fields, and undefined ones. */
export function isSameSpec(a: unknown, b: unknown): boolean {
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return a === b;
  return Object.keys({ ...a, ...b }).every((key) => isSameSpec(Reflect.get(a, key), Reflect.get(b, key)));
}

export function unlessEmpty<Fields extends object>(fields: Fields): Fields | undefined {
  return Object.values(fields).some((value) => value !== undefined) ? fields : undefined;
}
