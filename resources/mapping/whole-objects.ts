/** For objects that must be understood completely, such as the entries of a filter. */
import type { Found, Unread } from "../family.ts";
import type { Kind } from "../kinds/kind.ts";
import type { ConfigNode } from "./config-node.ts";
import type { z } from "zod";

/** A leaf's value without the module or prefix of an identity. */
export function localValue(node: ConfigNode, path: string): string | undefined {
  return node.value(path)?.replace(/^[A-Za-z_][\w.-]*:(?=[A-Za-z_][\w.-]*$)/u, "");
}

/** The nodes below `node` that `known` does not list, as `PATH` or, for one value only, as `PATH=VALUE`. */
export function unknownSetting(node: ConfigNode, known: readonly string[], prefix = ""): string | undefined {
  return nameList(
    node.children().map((child) => {
      const [path, value] = [prefix + child.name, localValue(child, "")];
      if (known.includes(path) || known.includes(`${path}=${value ?? ""}`)) return undefined;
      return value !== undefined || child.keys.length > 0 ? path : unknownSetting(child, known, `${path}/`);
    }),
  );
}

export const OBSTACLE_SEPARATOR = "; ";

/** The reason why a kind cannot express an object. Undefined without obstacles. */
export function obstacles(...all: readonly unknown[]): string | undefined {
  const texts = all.flatMap((each) => (typeof each === "string" ? each.split(OBSTACLE_SEPARATOR) : []));
  return texts.length === 0 ? undefined : [...new Set(texts)].join(OBSTACLE_SEPARATOR);
}

export function nameList(names: readonly (string | undefined)[]): string | undefined {
  const given = new Set(names.filter((name) => name !== undefined));
  return given.size === 0 ? undefined : [...given].join(", ");
}

export function schemaObstacles(error: z.ZodError | undefined): string {
  return obstacles(...(error?.issues ?? []).map(({ path, message }) => `${path.join(".")}: ${message}`)) ?? "";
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

  return {
    ...kind.identify(spec),
    nodes,
    reason: problem ?? schemaObstacles(parsed.error),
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
