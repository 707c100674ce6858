/** The line patterns of a CLI dialect. `docs/reference/dialects.md` describes their syntax. */

/** These take one word. */
export const WORD_TYPES: Readonly<Record<string, RegExp>> = {
  word: /^\S+$/u,
  peer: /^\S+$/u,
  number: /^(?:0|[1-9]\d{0,9})$/u,
  address: /^(?:\d+(?:\.\d+){3}|[\da-f]*:[\da-f:.]+)$/iu,
  cidr: /^[\da-f:.]+\/\d+$/iu,
  prefix: /^[\da-f:.]+\/\d+$/iu,
};

/** These take the rest of the line. */
export const REST_TYPES: ReadonlySet<string> = new Set(["text", "note", "secret", "numbers"]);

export const PROPERTIES = [
  "block",
  "default",
  "defines",
  "erases",
  "exit",
  "fixed",
  "full",
  "inline",
  "late",
  "like",
  "members",
  "negate",
  "name",
  "names",
  "needs",
  "with",
  "no",
  "ordered",
  "permanent",
  "ranges",
  "readonly",
  "remove",
  "resets",
  "text",
  "toggle",
  "unset",
  "vanishes",
] as const;

export interface Slot {
  readonly role: "key" | "value";
  readonly name: string;
  /** A type name, or alternatives such as `in|out`. */
  readonly type: string;
  readonly isOptional?: boolean;
}

export type Token = string | Slot;

export interface Pattern {
  /** Of its schema node. */
  readonly name: string;
  readonly kind: "leaf" | "container" | "list" | "numbers";
  readonly tokens: readonly Token[];
  readonly keys: readonly Slot[];
  readonly value: Slot | undefined;
  /** A property without an argument is `true`. */
  readonly has: Readonly<Partial<Record<(typeof PROPERTIES)[number], string | true>>>;
  /** Its place among its siblings, which is the order of writing. */
  readonly rank: number;
  /** Its entries keep the device's order. */
  readonly isOrdered: boolean;
  readonly children: ReadonlyMap<string, Pattern>;
}

export const CLI_MODULE = "tenure-cli";
/** The list of the lines that match no pattern. */
export const UNMATCHED = "line";
/** The leaf of a text block. */
export const BODY = "body";
/** The leaf-list of a number set. */
export const NUMBER = "id";

export function idOf(name: string): string {
  return `${CLI_MODULE}:${name}`;
}

/** It has a configuration mode of its own. */
export function isBlock({ children, has }: Pattern): boolean {
  return children.size > 0 && has.inline === undefined;
}

/** The device does not show it without a line in it. */
export function needsChild({ has }: Pattern): boolean {
  return (has.inline ?? has.vanishes) !== undefined;
}

/** A list cannot repeat a key, so the key of a repeated line ends with its count. */
export function repeatedKey(text: string, count: number): string {
  return count === 1 ? text : `${text} !#${String(count)}`;
}

export function withoutCount(key: string): string {
  return key.replace(/ !#\d+$/u, "");
}
