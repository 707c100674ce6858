/**
 * A line with `%identifies`, such as an SNMP community, has a last key that stands for its secret:
 *
 *     snmp-server community s3cret RO     /snmp-server-community[access='RO'][secret-id='5c1f0e9a47b2d638']
 *
 * A server derives that key from the secret and the device. Text that is read without the server's keys gets local ones.
 */
import { getOrCreate } from "../../model/grouped.ts";
import type { InstancePath } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { type Children, type DataNode, type DataTree, childrenOf, hasChildren } from "../../model/tree.ts";
import { plainValue } from "../../model/value.ts";
import { dialectOf } from "./dialect.ts";
import { CLI_MODULE, IDENTITY, type Pattern, isIdentified } from "./pattern.ts";
import { type Statement, keysIn, statementsIn, valueIn, valueText } from "./statements.ts";

export type Identify = (secret: string) => string;

const IDENTITY_PREDICATE = new RegExp(String.raw`\[${IDENTITY}='[^']*'\]`, "gu");

/** A path that is the same for each secret of the line. */
export function withoutIdentity(path: string): string {
  return path.replace(IDENTITY_PREDICATE, "");
}

const localIdentities = new WeakMap<Schema, Map<bigint, string>>();

/** Counts the secrets as they appear, so it says nothing about their text. Valid only in this thread. */
export function localIdentity(schema: Schema, secret: string): string {
  const known = getOrCreate(localIdentities, schema, () => new Map<bigint, string>());
  return getOrCreate(known, checksum(secret), () => `local-${String(known.size + 1)}`);
}

/** 64-bit FNV-1a. It keeps the text out of a table that lives as long as the schema, but is not cryptographic: never show it. */
function checksum(text: string): bigint {
  let sum = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) sum = BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n);
  return sum;
}

export function identityOf({ pattern, node }: Statement): string | undefined {
  return isIdentified(pattern) ? keysIn(node).at(-1) : undefined;
}

/** Of the line that the path ends in. */
export function identityAt(path: InstancePath): string | undefined {
  const last = path.at(-1);
  if (last?.kind !== "entry" || last.module !== CLI_MODULE) return undefined;
  return last.keys.find(({ name }) => name === IDENTITY)?.value;
}

const holders = new WeakMap<Pattern, boolean>();

function holdsIdentities(pattern: Pattern): boolean {
  return getOrCreate(
    holders,
    pattern,
    () => isIdentified(pattern) || [...pattern.children.values()].some(holdsIdentities),
  );
}

export function hasIdentities(schema: Schema): boolean {
  const root = dialectOf(schema)?.root;
  return root !== undefined && holdsIdentities(root);
}

/** Renames the lines whose secret is in clear text. */
export function withIdentities(tree: DataTree, identify: Identify | undefined): DataTree {
  const root = dialectOf(tree.schema)?.root;
  if (root === undefined || identify === undefined) return tree;
  return { ...tree, roots: renamedLines(root, tree.roots, identify) };
}

function renamedLines(parent: Pattern, children: Children, identify: Identify): Children {
  return childrenOf(
    Array.from(children.values(), (node): DataNode => {
      const pattern = parent.children.get(node.schema.name);
      if (pattern === undefined || !holdsIdentities(pattern) || !hasChildren(node)) return node;
      if (!isIdentified(pattern)) return { ...node, children: renamedLines(pattern, node.children, identify) };
      const secret = valueIn({ pattern, node });
      if (node.kind !== "entry" || secret?.kind !== "plain") return node;
      return { ...node, keys: [...node.keys.slice(0, -1), plainValue("string", identify(secret.text))] };
    }),
  );
}

/** The identity of each line by its printed secret, which may be a fingerprint. */
export function* printedIdentities(parent: Pattern, children: Children): Iterable<readonly [string, string]> {
  for (const line of statementsIn(parent, children)) {
    const identity = identityOf(line);
    if (identity !== undefined) yield [valueText(line) ?? "", identity];
    else if (holdsIdentities(line.pattern) && hasChildren(line.node))
      yield* printedIdentities(line.pattern, line.node.children);
  }
}
