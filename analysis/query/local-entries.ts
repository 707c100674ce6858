/** Finds the list whose entries are read independently, so that one entry needs no other. */
import { patternSteps } from "../../model/paths/path-pattern.ts";
import { type DataSchemaNode, type Schema, isParentSchema } from "../../model/schema.ts";
import { isUserOrdered } from "../../model/tree.ts";
import { schemaPathOfNode } from "./schema-paths.ts";
import type { NodeReader } from "./subject.ts";

const ENTRY = /^[^[]*(?:\[(?:[^\]'"]|'[^']*'|"[^"]*")*\])+/u;
const STRINGS = /'[^']*'|"[^"]*"/gu;
/** An absolute path, an axis or deref(). */
const FAR = /(?:^|[^\w.\])*])\/|::|deref/u;

const known = new WeakMap<NodeReader, string | undefined>();

/** The outermost list entry that contains the path. */
export function entryOf(path: string): string | undefined {
  return ENTRY.exec(path)?.[0];
}

/** The schema path of the outermost list on the reader's path, unless a `when`, a choice or an order connects its entries. */
export function independentList(reader: NodeReader, schema: Schema): string | undefined {
  if (!known.has(reader)) known.set(reader, findList(reader, schema));
  return known.get(reader);
}

function findList({ patterns = [], schemaPaths }: NodeReader, schema: Schema): string | undefined {
  const [pattern, other] = patterns;
  if (pattern === undefined || other !== undefined || schemaPaths === "all") return undefined;
  const nodes = patternSteps(schema, pattern).map(({ node }) => node);
  const at = nodes.findIndex(({ kind }) => kind === "list");
  const list = nodes[at];
  if (list === undefined || isUserOrdered(list)) return undefined;
  if (nodes.slice(0, at + 1).some(({ cases, whens }) => cases.length + whens.length > 0)) return undefined;
  const isLocal = (parent: DataSchemaNode, depth: number): boolean =>
    [...(isParentSchema(parent) ? parent.children.values() : [])]
      .filter((child) => schemaPaths.has(schemaPathOfNode(child)))
      .every((child) => staysWithin(child, depth) && isLocal(child, depth + 1));
  return isLocal(list, 1) ? schemaPathOfNode(list) : undefined;
}

/** `depth` is 1 for a child of the entry. */
function staysWithin({ whens }: DataSchemaNode, depth: number): boolean {
  return whens.every(({ expression, context }) => {
    const text = expression.text.replaceAll(STRINGS, "''");
    const ups = text.split(/\s(?:and|or)\s/u).map((part) => part.split("..").length - 1);
    const most = text.includes("[") ? ups.reduce((sum, each) => sum + each, 0) : Math.max(...ups);
    return !FAR.test(text) && most <= (context === "self" ? depth : depth - 1);
  });
}
