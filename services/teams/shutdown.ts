/** Recognises the vendors' ways to shut down an interface, a neighbour or a protocol. */
import { parentPathText } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
import { schemaAlong } from "../../plan/schema-along.ts";

/** By the name of a node, the values with which its parent is down. An empty leaf or a container has the value "". */
const SWITCHES: readonly (readonly [name: RegExp, down: RegExp])[] = [
  [/^enabled?$/u, /^false$/u],
  [/^(?:shutdown|disabled?)$/u, /^(?:true)?$/u],
  [/^admin-?st(?:ate|atus)?$/iu, /down|disable/iu],
];

/** The subtree that is shut down once the node has this value, or, with undefined, its default. */
export function subtreeShutDown(schema: Schema, path: string, value: string | undefined): string | undefined {
  const down = SWITCHES.find(([name]) => name.test(lastName(path)))?.[1];
  const effective = down && (value ?? defaultOf(schema, path));
  if (effective === undefined || down?.test(effective) !== true) return undefined;
  const parent = parentPathText(path);
  return lastName(parent) === "config" ? parentPathText(parent) : parent;
}

function defaultOf(schema: Schema, path: string): string | undefined {
  const parsed = parseCanonicalPath(schema, path);
  const node = parsed.kind === "ok" ? schemaAlong(schema, parsed.value.path).at(-1) : undefined;
  return node?.kind === "leaf" ? node.defaultText : undefined;
}

function lastName(path: string): string {
  return /[/:]([\w.-]+)$/u.exec(path)?.[1] ?? "";
}
