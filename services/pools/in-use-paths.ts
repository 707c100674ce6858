/** Checks `inUse` paths against schemas: a path that selects nothing would let a pool give out values that are in use. */
import { parseShortPath } from "../../codec/path/short-path.ts";
import { type Diagnostic, sourceError } from "../../model/diagnostic.ts";
import { patternSteps } from "../../model/paths/path-pattern.ts";
import type { Schema } from "../../model/schema.ts";
import type { Pool } from "./pool-types.ts";

interface PathProblem {
  /** How far the path was understood. */
  readonly offset: number;
  readonly message: string;
  readonly expected?: string | undefined;
}

const NO_DEVICE: PathProblem = { offset: -1, message: "no device is imported", expected: "tenure import DEVICE first" };

/** An error for each path that none of the schemas has. */
export function inUseErrors({ name, inUse }: Pool, schemas: readonly Schema[]): readonly Diagnostic[] {
  return inUse.flatMap(({ path, position }) => {
    let best = NO_DEVICE;
    for (const schema of schemas) {
      const problem = problemOf(schema, path);
      if (problem === undefined) return [];
      if (problem.offset > best.offset) best = problem;
    }
    const message = `pool ${name}: no device has values at the inUse path ${path}: ${best.message}`;
    return [sourceError("pool-path", message, position, best.expected)];
  });
}

function problemOf(schema: Schema, path: string): PathProblem | undefined {
  const resolved = parseShortPath(schema, path, { whole: "pattern", onlySlashes: true });
  if (resolved.kind === "error") {
    const [first] = resolved.diagnostics;
    // The path then stands for all of these modules.
    return first?.code === "path-ambiguous-node"
      ? undefined
      : { ...NO_DEVICE, expected: undefined, offset: 0, ...first };
  }
  const node = patternSteps(schema, resolved.value.path).at(-1)?.node;
  const offset = path.length + 1;
  if (node?.kind !== "leaf" && node?.kind !== "leaf-list" && (node?.kind !== "list" || node.keys.length !== 1))
    return { offset, message: "it names no value", expected: "a leaf, a leaf-list, a list key or a list with one key" };
  return node.config ? undefined : { offset, message: "it is operational state", expected: "a configuration node" };
}
