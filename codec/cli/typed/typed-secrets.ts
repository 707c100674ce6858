/** Finds the secret of a typed line, whose keywords may be abbreviated or misspelt. */
import { type Form, formsOf } from "../predict/forms.ts";
import { modesAround } from "../predict/predict.ts";
import type { CliState } from "../predict/state.ts";
import { secretStart } from "../secret-words.ts";
import { MASK } from "../statements.ts";
import { type Word, joinWords, wordsOf } from "../words.ts";

const LIKELY_KEYWORD = /(?:^|[\s-])(?:pas(?!si)|sec[r ]|md|key|auth)\S*\s*(?=\s\S)/iu;
/** `pass` and `sec` are also whole keywords, so they count only in commands that have a password. */
const ABBREVIATIONS = [
  /(?:^|[\s-])(?:passw(?:or?)?|secre?|ke|key-s(?:t|tr|trin?)?|authentication-k)(?=\s+\S)/iu,
  /^(?:en(?:a|ab|able?)?|(?:user|nei|ppp)\S*\s+\S+)\s+(?:priv\S*\s+\d+\s+)?(?:pas{0,2}|sec?)(?=\s+\S)/iu,
  /^snmp\S*\s+com(?:m|mu|mun|munit?)?(?=\s+\S)/iu,
];
const FREE_TEXT = /^(?:(?:sequence |access-list )?\d+ |neighbor \S+ )?(?:description|remark) /u;

/** For messages. In doubt, the rest of the line is masked. */
export function withoutSecret(text: string, state: CliState): string {
  const words = wordsOf(text);
  const forms = modesAround(state.modeChain).flatMap((mode) => formsOf((mode.at(-1) ?? state.top).pattern));
  const start = Math.min(
    secretStart(text) ?? Infinity,
    firstEnd([LIKELY_KEYWORD, ...ABBREVIATIONS], text),
    ...forms.flatMap((form) => secretOffset(form, words) ?? []),
  );
  return start === Infinity ? text : `${text.slice(0, start).trimEnd()} ${MASK}`;
}

/** Without a pattern, such a line would be stored with a readable secret. */
export function abbreviatesSecretKeyword(text: string): boolean {
  return abbreviationEnd(text) < (secretStart(text) ?? Infinity);
}

/** The end of the first abbreviated keyword that has a secret after it. Infinity if there is none. */
export function abbreviationEnd(text: string): number {
  return FREE_TEXT.test(text) ? Infinity : firstEnd(ABBREVIATIONS, text);
}

/** Infinity if none matches. */
function firstEnd(expressions: readonly RegExp[], text: string): number {
  const matches = expressions.map((each) => each.exec(text));
  return Math.min(...matches.flatMap((match) => (match === null ? [] : match.index + match[0].length)));
}

/** The end of the last keyword before the form's secret, if the words have its keywords. Their values may be wrong. */
function secretOffset({ meaning, groups }: Form, words: readonly Word[]): number | undefined {
  if (meaning.kind === "spelling") return undefined;
  const { value, tokens, negation } = meaning.pattern;
  if (value?.type !== "secret") return undefined;
  const verb = meaning.kind === "remove" ? [negation] : [];
  const head = [...verb, ...groups.flatMap((group) => group.tokens), ...tokens.slice(0, tokens.indexOf(value))];
  while (typeof head.at(-1) === "object") head.pop();
  const typed = words.slice(0, head.length);
  const fits = typed.every(({ text }, at) => {
    const token = head[at];
    return typeof token !== "string" || token.startsWith(text.toLowerCase());
  });
  return fits && words.length > head.length ? joinWords(typed).length : undefined;
}
