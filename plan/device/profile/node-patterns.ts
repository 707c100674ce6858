/**
 * Node patterns of a device profile: schema paths whose steps may select entries by some of their keys. They are
 * matched against every node of a configuration, so a walk can also ask which subtrees to skip.
 */
import type { InstancePath } from "../../../model/path.ts";
import { scanPath } from "../../../model/paths/spelled-path.ts";
import { appendTo } from "../../../model/grouped.ts";
import { type PathPattern, selects } from "../../../model/paths/path-pattern.ts";

/** A step without a module inherits its parent's. Throws RangeError: profiles are validated when they are read. */
export function nodePatternOf(text: string): PathPattern {
  const spelled = scanPath(text, "doubling");
  if (spelled.kind === "error") throw new RangeError(`invalid node pattern ${text}`);
  let module: string | undefined;
  return spelled.value.segments.map(({ qualifier, name, predicate }) => {
    module = qualifier ?? module;
    if (module === undefined || (predicate !== undefined && predicate.kind !== "keys"))
      throw new RangeError(`invalid node pattern ${text}`);
    return predicate ? { kind: "entry", module, name, keys: predicate.keys } : { kind: "node", module, name };
  });
}

export class NodePatterns {
  readonly #patterns = new Map<string, PathPattern[]>();
  readonly #ways = new Set<string>();

  constructor(texts: readonly string[]) {
    for (const pattern of texts.map(nodePatternOf)) {
      const schemaPath = qualifiedPath(pattern);
      appendTo(this.#patterns, schemaPath, pattern);
      addWay(this.#ways, schemaPath);
    }
  }

  /** Whether a pattern can match this schema path or a descendant. */
  leadsOn(schemaPath: string): boolean {
    return this.#ways.has(schemaPath);
  }

  names(path: InstancePath): boolean {
    if (this.#patterns.size === 0) return false;
    const found = this.#patterns.get(qualifiedPath(path)) ?? [];
    return found.some((pattern) => path.every((segment, index) => selects(pattern[index], segment)));
  }
}

/** Adds a schema path and all above it. */
function addWay(ways: Set<string>, schemaPath: string): void {
  for (let at = schemaPath; at !== "" && !ways.has(at); at = at.slice(0, at.lastIndexOf("/"))) ways.add(at);
}

/** The schema path, `/module:name/module:name`. */
export function qualifiedPath(path: InstancePath): string {
  return path.map(({ module, name }) => `/${module}:${name}`).join("");
}
