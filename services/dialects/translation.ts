/** The data nodes of one configuration in another dialect, and the way from an earlier path to its new one. */
import { numbersText } from "../../codec/cli/number-set.ts";
import { UNMATCHED, needsChild } from "../../codec/cli/pattern.ts";
import { linesIn } from "../../codec/cli/print-lines.ts";
import { type LineMove, type MovedLine, moveLine } from "../../codec/cli/reread/move-line.ts";
import { type CliModel, rereadTree } from "../../codec/cli/reread/reread-tree.ts";
import { itemsOf, treeFromItems } from "../../codec/items.ts";
import { formatDiagnostic } from "../../model/diagnostic.ts";
import { appendTo } from "../../model/grouped.ts";
import type { Item } from "../../model/item.ts";
import { type InstancePath, formatInstancePath, parentPathText, schemaPathOf } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import { type DataTree, walkNode } from "../../model/tree.ts";
import { type PlainValue, type SealedValue, type Value, plainValue } from "../../model/value.ts";
import { sealSecrets } from "../../plan/device/secrets/seal-secrets.ts";

/** A fingerprint covers the path, so a secret that moves is decrypted and encrypted again. */
export interface DialectChange {
  readonly from: CliModel;
  readonly to: CliModel;
  /** The digest of `to`. */
  readonly moduleSet: string;
  readonly isSecret: (node: DataSchemaNode, text?: string) => boolean;
  readonly reveal: (value: SealedValue, path: string) => string;
  readonly seal: (value: PlainValue, path: string) => SealedValue;
}

export interface LineNode {
  readonly path: string;
  readonly value: Value | undefined;
}

export class Translation {
  readonly change: DialectChange;
  /** What a read of this configuration gives. */
  readonly tree: DataTree;
  /** The items of the tree, and the empty blocks that desired state keeps although no device shows them. */
  readonly items = new Map<string, Item>();
  /** By the new path of each line that moved, its earlier path. */
  readonly sources = new Map<string, string>();
  readonly #texts: ReadonlyMap<string, string>;
  readonly #blocks: ReadonlySet<string>;
  readonly #globals: ReadonlySet<string>;

  constructor(change: DialectChange, earlier: readonly Item[]) {
    const { from, to, isSecret } = change;
    this.change = change;
    const clear = earlier.map((item) =>
      "value" in item ? { ...item, value: this.#clear(item.value, item.path) } : item,
    );
    const { roots } = wholeTree(from.schema, clear);
    this.#texts = textsOf(clear);
    this.#blocks = blocksOf(earlier);
    this.#globals = new Set(linesIn(from.dialect.root, roots).map(({ text }) => text));
    const seal = (value: PlainValue, path: InstancePath): SealedValue => change.seal(value, formatInstancePath(path));
    this.tree = sealSecrets(rereadTree(roots, from.dialect, to), { isSecret, seal });
    for (const item of itemsOf(this.tree)) this.items.set(item.path, item);
    for (const { kind, path } of earlier) if (kind !== "order" && !this.items.has(path)) this.#follow(path);
  }

  /** `values` take the place of the configuration's own, by earlier path. Undefined: the earlier dialect lacks the path. */
  move(text: string, values?: Pick<ReadonlyMap<string, Value>, "get">): LineMove | undefined {
    const parsed = parseInstancePath(this.change.from.schema, text);
    if (parsed.kind === "error") return undefined;
    return moveLine(parsed.value.path, {
      ...this.change,
      globals: this.#globals,
      hasLinesBelow: (path) => this.#blocks.has(path),
      exists: (path) => this.items.has(path),
      valueAt: (path) => {
        const given = values?.get(path);
        return given === undefined ? this.#texts.get(path) : this.#clear(given, path).text;
      },
    });
  }

  /** The new paths of the line or list that an earlier path names. */
  pathsOf(earlier: string): readonly string[] {
    const move = this.move(earlier);
    if (move?.source === undefined) return [earlier];
    const { pathText } = move.source;
    return move.targets.map((target) => (target.pathText === pathText ? earlier : target.pathText));
  }

  /** The line's own node, then those of its value. Secrets are encrypted. */
  nodesOf(line: MovedLine): readonly LineNode[] {
    const { isSecret, seal } = this.change;
    return Array.from(walkNode(line.path, line.node), ({ path: segments, node }) => {
      const path = formatInstancePath(segments);
      const value = "value" in node ? node.value : undefined;
      return { path, value: value?.kind === "plain" && isSecret(node.schema, value.text) ? seal(value, path) : value };
    });
  }

  #clear(value: Value, path: string): PlainValue {
    return value.kind === "plain" ? value : plainValue(value.type, this.change.reveal(value, path));
  }

  #follow(earlier: string): void {
    const { targets = [], rest = [] } = this.move(earlier) ?? {};
    for (const { pathText: path, pattern, node } of targets) {
      // A value may be newer than its line, so it is the better source.
      if (rest.length > 0 || !this.sources.has(path)) this.sources.set(path, earlier);
      if (!needsChild(pattern) || this.items.has(path)) continue;
      const keyTypes = node.kind === "entry" ? node.keys.map(({ type }) => type) : undefined;
      this.items.set(path, keyTypes === undefined ? { kind: "container", path } : { kind: "entry", path, keyTypes });
    }
  }
}

/** Throws RangeError if the items do not fit the schema. */
export function wholeTree(schema: Schema, items: readonly Item[]): DataTree {
  const tree = treeFromItems(schema, items);
  if (tree.kind === "ok") return tree.value;
  throw new RangeError(
    `the configuration does not fit its dialect: ${tree.diagnostics.map(formatDiagnostic).join("; ")}`,
  );
}

/** The value of each leaf and of each set of numbers. */
function textsOf(items: readonly Item[]): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  const sets = new Map<string, number[]>();
  for (const item of items) {
    if (!("value" in item) || item.value.kind !== "plain") continue;
    if (item.kind === "leaf") texts.set(item.path, item.value.text);
    else appendTo(sets, parentPathText(item.path), Number(item.value.text));
  }
  for (const [path, numbers] of sets) texts.set(path, numbersText(numbers));
  return texts;
}

/** The paths of the lines that have unmatched lines below them. */
function blocksOf(items: readonly Item[]): ReadonlySet<string> {
  const lines = items.filter(({ kind, path }) => kind === "entry" && schemaPathOf(path).endsWith(`/${UNMATCHED}`));
  return new Set(lines.map(({ path }) => parentPathText(path)));
}
