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

/** Why a kind cannot express an object: one reason, or several. */
export type Obstacles = string | readonly string[];

export function isObstacles(value: unknown): value is Obstacles {
  return typeof value === "string" || Array.isArray(value);
}

/** The distinct obstacles among the arguments. Undefined if there is none. */
export function obstacles(...all: readonly unknown[]): readonly string[] | undefined {
  const texts = all.flat().filter((each) => typeof each === "string");
  return texts.length === 0 ? undefined : [...new Set(texts)];
}

export function unreadBecause(found: Obstacles): Pick<Unread, "reason" | "obstacles"> {
  return typeof found === "string" ? { reason: found } : { reason: found.join("; "), obstacles: found };
}

export function nameList(names: readonly (string | undefined)[]): string | undefined {
  const given = new Set(names.filter((name) => name !== undefined));
  return given.size === 0 ? undefined : [...given].join(", ");
}

export function schemaObstacles(error: z.ZodError | undefined): Obstacles {
  return obstacles(...(error?.issues ?? []).map(({ path, message }) => `${path.join(".")}: ${message}`)) ?? "";
}

/** The object if the kind accepts the values that were read and there is no `problem`. */
export function checked<Spec>(
  kind: Kind<Spec>,
  spec: Spec,
  nodes: readonly ConfigNode[],
  problem?: Obstacles,
): Found<Spec> | Unread {
  const parsed = kind.schema.safeParse(spec);
  if (problem === undefined && parsed.success) return { spec: parsed.data, nodes };

  return {
    ...kind.identify(spec),
    nodes,
    ...unreadBecause(problem ?? schemaObstacles(parsed.error)),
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
