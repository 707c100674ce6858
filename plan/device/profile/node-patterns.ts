/**
 * Node patterns of a device profile: schema paths whose steps may select entries by some of their keys. They are
 * matched against every node of a configuration, so a walk can also ask which subtrees to skip.
 */
import type { InstancePath } from "../../../model/path.ts";
import { type PathResult, pathOk, readProblem } from "../../../model/paths/path-diagnostic.ts";
import { scanPath } from "../../../model/paths/spelled-path.ts";
import { appendTo } from "../../../model/grouped.ts";

export interface NodePattern {
  /** Fully qualified, `/module:name/module:name`. */
  readonly schemaPath: string;
  /** Values that the keys of the steps must have, `step` from 0. */
  readonly keys: readonly { readonly step: number; readonly name: string; readonly value: string }[];
}

/**
 * Parses a pattern; a step without a module inherits its parent's. Errors: those of paths, with the offset;
 * `path-position` for a predicate that is not a key; `path-needs-module` if the first step has none.
 */
export function parseNodePattern(text: string): PathResult<NodePattern> {
  const spelled = scanPath(text, "doubling");
  if (spelled.kind === "error") return spelled;
  let schemaPath = "";
  let module: string | undefined;
  const keys: { readonly step: number; readonly name: string; readonly value: string }[] = [];
  for (const [step, { at, qualifier, name, predicate }] of spelled.value.segments.entries()) {
    module = qualifier ?? module;
    if (module === undefined) {
      const message = `${name} needs a module prefix`;
      return readProblem(text, at, { code: "path-needs-module", message, expected: `/module:${name}` });
    }
    schemaPath += `/${module}:${name}`;
    if (predicate === undefined) continue;
    if (predicate.kind !== "keys") {
      const message = "a profile must identify list entries by their keys";
      return readProblem(text, predicate.at, { code: "path-position", message, expected: "[key='value']" });
    }
    for (const key of predicate.keys) keys.push({ step, name: key.name, value: key.value });
  }
  return pathOk({ schemaPath, keys });
}

export class NodePatterns {
  readonly #patterns = new Map<string, NodePattern[]>();
  readonly #ways = new Set<string>();

  /** Throws RangeError for an invalid pattern: profiles are validated when they are read. */
  constructor(texts: readonly string[]) {
    for (const text of texts) {
      const parsed = parseNodePattern(text);
      if (parsed.kind === "error") throw new RangeError(`invalid node pattern ${text}`);
      const { schemaPath } = parsed.value;
      appendTo(this.#patterns, schemaPath, parsed.value);
      addWay(this.#ways, schemaPath);
    }
  }

  /** Whether a pattern can match this schema path or a descendant. */
  leadsOn(schemaPath: string): boolean {
    return this.#ways.has(schemaPath);
  }

  names(path: InstancePath): boolean {
    if (this.#patterns.size === 0) return false;
    const found = this.#patterns.get(schemaPathOf(path)) ?? [];
    return found.some(({ keys }) =>
      keys.every(({ step, name, value }) => {
        const segment = path[step];
        return segment?.kind === "entry" && segment.keys.some((key) => key.name === name && key.value === value);
      }),
    );
  }
}

/** Adds a schema path and all above it. */
function addWay(ways: Set<string>, schemaPath: string): void {
  for (let at = schemaPath; at !== "" && !ways.has(at); at = at.slice(0, at.lastIndexOf("/"))) ways.add(at);
}

function schemaPathOf(path: InstancePath): string {
  return path.map(({ module, name }) => `/${module}:${name}`).join("");
}
