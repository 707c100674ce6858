/** Reads paths as plans show them: `interfaces interface eth0 mtu`. Only the schema tells names from key values. */
import { type PathResult, pathOk, syntaxProblem } from "../../model/paths/path-diagnostic.ts";
import { type SpelledKey, type SpelledSegment, scanName, wildcard } from "../../model/paths/spelled-path.ts";
import { type DataSchemaNode, type Schema, childSchemas, isParentSchema } from "../../model/schema.ts";

/** One way to read a text. */
export type Spelling = PathResult<readonly SpelledSegment[]>;

interface Word {
  readonly at: number;
  readonly written: string;
  /** Of `key=value`. */
  readonly key: string | undefined;
  readonly value: string;
}

const WORD = /\s*((?:([A-Za-z_][\w.-]*)=)?(?:("(?:[^"\\]|\\.)*")|([^\s"'=[\]]+)))(?=\s|$)/uy;

export function isWordPath(text: string): boolean {
  return /^[A-Za-z_][\w.:-]*\s/u.test(text);
}

/**
 * Every way to read the words; at least one. Plans print no modules, so a name stands for its namesakes in all of them.
 * In a pattern, the word after a list is a key or the name of a child.
 */
export function wordSpellings(schema: Schema, text: string, whole: "take" | "pattern"): readonly Spelling[] {
  const scanned = scanWords(text);
  if (scanned.kind === "error") return [scanned];
  const words = scanned.value;
  const read = (parent: DataSchemaNode | undefined, index: number, above: readonly SpelledSegment[]): Spelling[] => {
    const word = words[index];
    if (word === undefined) return [pathOk(above)];
    const { at, written } = word;
    const name = scanName(written, 0);
    if (parent !== undefined && !isParentSchema(parent))
      return [syntaxProblem(text, at, `the end of the path after the ${parent.kind} ${parent.name}`)];
    if (name?.end !== written.length) return [syntaxProblem(text, at, "a node name")];
    const bare = { at, qualifier: name.qualifier, name: name.name, predicate: undefined };
    const nodes = [...childSchemas(schema, parent).values()].filter((each) => [each.id, each.name].includes(written));
    // The resolver reports an unknown name.
    if (nodes.length === 0) return [pathOk([...above, bare])];
    return nodes.flatMap((node) => {
      const segment = { ...bare, qualifier: node.module };
      const predicate = predicateOf(node, words, index + 1);
      const used = predicate === undefined ? 0 : predicate.kind === "keys" ? predicate.keys.length : 1;
      const keyed = read(node, index + 1 + used, [...above, { ...segment, predicate }]);
      return used > 0 && whole === "pattern" ? [...keyed, ...read(node, index + 1, [...above, segment])] : keyed;
    });
  };
  return read(undefined, 0, []);
}

/** The only key of a list needs no name. */
function predicateOf(node: DataSchemaNode, words: readonly Word[], index: number): SpelledSegment["predicate"] {
  const first = words[index];
  if (first === undefined || (node.kind !== "list" && node.kind !== "leaf-list")) return undefined;
  const count = node.kind === "list" ? node.keys.length : 1;
  if (first.key === undefined) return count === 1 ? { kind: "positional", at: first.at, values: [first] } : undefined;
  const keys: SpelledKey[] = [];
  for (const { at, key, value } of words.slice(index)) {
    if (key === undefined) break;
    keys.push({ at, qualifier: undefined, name: key, value });
  }
  return { kind: "keys", keys };
}

function scanWords(text: string): PathResult<readonly Word[]> {
  const words: Word[] = [];
  for (let end = 0; end < text.length; end = WORD.lastIndex) {
    WORD.lastIndex = end;
    const [, written = "", key, quoted, plain] = WORD.exec(text) ?? [];
    const value = quoted === undefined ? plain : unquoted(quoted);
    if (value === undefined)
      return syntaxProblem(text, end + 1, 'a name, a key value or KEY=VALUE; quote a value as in JSON: "a b"');
    const at = WORD.lastIndex - written.length;
    if (plain === "*") return wildcard(text, at);
    words.push({ at, written, key, value });
  }
  return pathOk(words);
}

/** A JSON string, which may also have the `\u{..}` of `visibleText`. */
function unquoted(quoted: string): string | undefined {
  try {
    const json = quoted.replace(/\\(?:u\{([\da-f]{1,6})\}|.)/gu, (escape, code?: string) =>
      code === undefined ? escape : JSON.stringify(String.fromCodePoint(Number.parseInt(code, 16))).slice(1, -1),
    );
    return JSON.parse(json) as string;
  } catch {
    return undefined;
  }
}
