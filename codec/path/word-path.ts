/** Reads paths as plans show them: `interfaces interface eth0 mtu`. Only the schema tells names from key values. */
import { ARGUMENT_KEY, KEYWORDS_WITH_ARGUMENT, KEYWORD_KEY } from "../../model/keyword-keys.ts";
import { type PathResult, pathOk, syntaxProblem } from "../../model/paths/path-diagnostic.ts";
import { type SpelledKey, type SpelledSegment, scanName, wildcard } from "../../model/paths/spelled-path.ts";
import { type DataSchemaNode, type ListSchema, type Schema, childSchemas, isParentSchema } from "../../model/schema.ts";

/** One way to read a text. */
export type Spelling = PathResult<readonly SpelledSegment[]>;

interface Word {
  readonly at: number;
  readonly written: string;
  /** Of `key=value`. */
  readonly key: string | undefined;
  readonly value: string;
}

interface Keys {
  readonly predicate: SpelledSegment["predicate"];
  /** The number of their words. */
  readonly used: number;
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
    if (name?.end !== written.length) return [syntaxProblem(text, at, expectedBelow(parent, above.at(-1)))];
    const bare = { at, qualifier: name.qualifier, name: name.name, predicate: undefined };
    const nodes = [...childSchemas(schema, parent).values()].filter((each) => [each.id, each.name].includes(written));
    // The resolver reports an unknown name.
    if (nodes.length === 0) return [pathOk([...above, bare])];
    return nodes.flatMap((node) => {
      const segment = { ...bare, qualifier: node.module };
      const { predicate, used } = predicateOf(node, words.slice(index + 1)) ?? { used: 0 };
      const keyed = read(node, index + 1 + used, [...above, { ...segment, predicate }]);
      return used > 0 && whole === "pattern" ? [...keyed, ...read(node, index + 1, [...above, segment])] : keyed;
    });
  };
  return read(undefined, 0, []);
}

function expectedBelow(parent: DataSchemaNode | undefined, segment: SpelledSegment | undefined): string {
  if (parent?.kind !== "list" || parent.keys.length === 0 || segment?.predicate !== undefined) return "a node name";
  return parent.keys.length === 1
    ? 'only the value of the key, in double quotes if it has a "="'
    : parent.keys.map(({ name }) => `${name}=VALUE`).join(" ");
}

/** Only several keys have names. A shell turns the single key `"name=a"` into `name=a`, which must not mean `a`. */
function predicateOf(node: DataSchemaNode, words: readonly Word[]): Keys | undefined {
  const [first] = words;
  if (first === undefined || (node.kind !== "list" && node.kind !== "leaf-list")) return undefined;
  const count = node.kind === "list" ? node.keys.length : 1;
  if (count === 1)
    return first.key === undefined
      ? { predicate: { kind: "positional", at: first.at, values: [first] }, used: 1 }
      : undefined;
  if (first.key === undefined) return node.kind === "list" ? keywordKeys(node, words) : undefined;
  const keys: SpelledKey[] = [];
  for (const { at, key, value } of words) {
    if (key === undefined) break;
    keys.push({ at, qualifier: undefined, name: key, value });
  }
  return { predicate: { kind: "keys", keys }, used: keys.length };
}

/** The keys of a Junos entry with a keyword have no names: `10.0.0.0/8 upto /24`, or `10.0.0.0/8 exact`. */
function keywordKeys(list: ListSchema, words: readonly Word[]): Keys | undefined {
  if (!list.keys.some(({ name }) => name === KEYWORD_KEY)) return undefined;
  const keys: SpelledKey[] = [];
  let used = 0;
  for (const { name } of list.keys) {
    const previous = keys.at(-1);
    if (name === ARGUMENT_KEY && previous !== undefined && !KEYWORDS_WITH_ARGUMENT.includes(previous.value)) {
      keys.push({ ...previous, name, value: "" });
      continue;
    }
    const word = words[used];
    if (word === undefined || word.key !== undefined) return undefined;
    keys.push({ at: word.at, qualifier: undefined, name, value: word.value });
    used += 1;
  }
  return { predicate: { kind: "keys", keys }, used };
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
