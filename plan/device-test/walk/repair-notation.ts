/** Writes what a device did in the notation of patterns, with variables in place of its values. */
import { matchGrammar } from "../../../codec/cli/grammar/match-grammar.ts";
import { BUILT_IN_TYPES } from "../../../codec/cli/grammar/word-types.ts";
import { keywordsOf } from "../../../codec/cli/predict/forms.ts";
import { type Statement, keysIn, valueText } from "../../../codec/cli/statements.ts";
import { wordsOf } from "../../../codec/cli/words.ts";
import { PSEUDONYM_STEM } from "../../../model/trace.ts";
import type { Mismatch } from "./judge-walk.ts";
import type { PrintedLine } from "./printed.ts";

/** By the word that each stands for. */
type Variables = ReadonlyMap<string, string>;

/** The types that store a word as it is typed, narrowest first. */
const PLAIN_TYPES = ["number", "ipv4", "ipv6", "cidr"];
const CONVERTING_TYPES = ["dotted", "prefix", "address", "cidr", "community", "hex", "float", "lowercase"];
const PSEUDONYM = new RegExp(String.raw`\b${PSEUDONYM_STEM}\d\d`, "u");

/** Whether these words mean only themselves in a pattern, and stand for no secret. */
export function isNotation(text: string): boolean {
  return /^[\w ./:,+-]*$/u.test(text) && !PSEUDONYM.test(text);
}

export function slotsOf(line: Statement): readonly { readonly variable: string; readonly text: string }[] {
  const keys = keysIn(line.node);
  const slots = line.pattern.tokens.filter((token) => typeof token !== "string");
  return slots
    .map((slot) => ({
      variable: `$${slot.name}`,
      text: (slot.role === "key" ? keys[line.pattern.keys.indexOf(slot)] : valueText(line)) ?? "",
    }))
    .filter(({ text }) => text !== "");
}

export function variablesOf(chain: readonly Statement[]): Variables {
  return new Map(chain.flatMap(slotsOf).map(({ variable, text }) => [text, variable]));
}

/** The line as seen from the block `from`. Undefined if the notation cannot hold its words. */
export function routeTo(from: readonly string[], line: PrintedLine, variables: Variables): string | undefined {
  const isInside = from.every((block, at) => block === line.blocks[at]);
  const steps = [...line.blocks.slice(isInside ? from.length : 0), line.text].map((step) => step.split(" "));
  if (!steps.flat().every((word) => variables.has(word) || isNotation(word))) return undefined;
  const route = steps.map((words) => words.map((word) => variables.get(word) ?? word).join(" ")).join(" > ");
  return isInside ? route : `/${route}`;
}

/** `TYPED => PRINTED`: first with a slot for each value, then for these values only. */
export function spellingsOf({ step, typed }: Mismatch, printed: readonly PrintedLine[]): readonly string[] {
  const { modeChain, top } = typed.before;
  const keywords = new Set([
    ...keywordsOf(modeChain.at(-1)?.pattern ?? top.pattern),
    ...printed.flatMap(({ patterns }) =>
      patterns.flatMap(({ tokens }) => tokens.filter((each) => typeof each === "string")),
    ),
  ]);
  const words = step.command.split(" ");
  const stored = printed.flatMap(({ blocks, text }) => [...blocks, text].flatMap((each) => each.split(" ")));
  const spelling = (hasSlot: (word: string) => boolean): readonly string[] => {
    const variables = new Map(variablesOf(modeChain));
    const grammar = words.map((word, at) => {
      const slot = hasSlot(word) && words.indexOf(word) === at ? slotFor(word, words, stored) : undefined;
      if (slot === undefined) return word;
      const name = `v${String(at)}`;
      variables.set(slot.stored, `$${name}`);
      return `<${name}:${slot.type}>`;
    });
    const commands = printed.map((line) => routeTo(step.blocks, line, variables));
    const isWritable =
      grammar.every((word, at) => word !== words[at] || isNotation(word)) && !commands.includes(undefined);
    return isWritable && commands.length > 0 ? [`${grammar.join(" ")} => ${commands.join(" ; ")}`] : [];
  };
  const isValue = (word: string): boolean => !keywords.has(word);
  const inOrder = (all: readonly string[]): string =>
    all
      .filter((word) => words.includes(word) && stored.includes(word))
      .map((word) => (isValue(word) ? "*" : word))
      .join();
  const values = (all: readonly string[]): string =>
    all.filter((word) => isValue(word) && words.includes(word) && stored.includes(word)).join();
  const own = printed.flatMap(({ text }) => text.split(" "));
  // If only values change places, the device sorts them, and slots would swap any two.
  const isSorted = printed.length === 1 && inOrder(words) === inOrder(own) && values(words) !== values(own);
  return [...new Set([...(isSorted ? [] : spelling(isValue)), ...spelling((word) => !isNotation(word))])];
}

function slotFor(
  word: string,
  typed: readonly string[],
  stored: readonly string[],
): { readonly type: string; readonly stored: string } | undefined {
  const storedAs = (type: string): string => {
    const term = BUILT_IN_TYPES.get(type);
    return (term && matchGrammar(term, wordsOf(word), { isTyped: true })?.stored.join(" ")) ?? "";
  };
  if (stored.includes(word))
    return { type: PLAIN_TYPES.find((type) => storedAs(type) === word) ?? String.raw`/\S+/`, stored: word };
  const type = CONVERTING_TYPES.find((each) => stored.includes(storedAs(each)) && !typed.includes(storedAs(each)));
  return type === undefined ? undefined : { type, stored: storedAs(type) };
}
