/** Turns statements into commands with full paths. Follows blocks, `edit`, and the banners and prompts of a pasted session. */
import { type Match, type Misfit, type OnAbbreviation, type Step, matchWords, stepsTo } from "./match-words.ts";
import { Ranges, withBraceRanges } from "./ranges.ts";
import { MAX_WORDS, SetTextError, type Statement, type Word, isBare, isWithheld, tooManyWords } from "./statements.ts";
import type { SetSyntax } from "./syntax.ts";
import { namePlace } from "../data-findings.ts";

type Words = readonly Word[];
type Verb = "set" | "delete" | "deactivate" | "activate" | "protect" | "unprotect";

/** A `replace` is the part of a statement that removes the old content. A `set` follows it. */
export type Command =
  | {
      readonly verb: Verb | "replace";
      readonly step: Step;
      readonly offset: number;
      /** The leaf that a `delete` names by its value alone, as in `delete ... local-as 65000`. `step` is its parent. */
      readonly value?: Step | undefined;
      /** A `set` that only opens a block. */
      readonly isHead?: boolean;
    }
  | { readonly verb: "annotate"; readonly step?: undefined; readonly offset: number }
  | {
      readonly verb: "insert";
      readonly step: Step;
      readonly offset: number;
      readonly where: Side;
      readonly anchor: Step;
    }
  | ({ readonly verb: "misfit" } & Misfit);
type Side = "before" | "after";

const VERBS: readonly Verb[] = ["set", "delete", "deactivate", "activate", "protect", "unprotect"];
const TAGS: ReadonlyMap<string, Verb | "replace"> = new Map([
  ["inactive:", "deactivate"],
  ["active:", "activate"],
  ["delete:", "delete"],
  ["replace:", "replace"],
  ["protect:", "protect"],
]);
/** Commands that change no configuration. */
const IGNORED =
  /^(?:cli|edit|(?:configure|edit) (?:private|exclusive)|configure|enter candidate.*|commit(?: .*)?|save startup|load (?:set|merge|replace) terminal(?: relative)?)$/su;
const REFUSED = /^(?:rename|copy|replace|wildcard|rollback|discard|load|run|tools|source)$/u;

export function* commandsOf(
  syntax: SetSyntax,
  statements: Iterable<Statement>,
  onAbbreviation?: OnAbbreviation,
): Iterable<Command> {
  const session = new Session(syntax, onAbbreviation);
  let held: Statement | undefined;
  // In Junos a tag, or the head of a block, may stand alone on its line.
  for (const statement of statements) {
    const joins = held !== undefined && (isTags(held.words) || (statement.end === "{" && statement.words.length === 0));
    if (held !== undefined && !joins) yield* session.run(held);
    const next: Statement =
      held && joins ? { ...held, words: [...held.words, ...statement.words], end: statement.end } : statement;
    if (next.words.length > MAX_WORDS) throw tooManyWords(next.offset);
    held = next.end === "line" ? next : undefined;
    if (held === undefined) yield* session.run(next);
  }
  if (held !== undefined) yield* session.run(held);
  session.requireClosed();
}

function isTags(words: Words): boolean {
  return words.length > 0 && words.every(({ text, form }) => form === "bare" && TAGS.has(text));
}

interface Block {
  readonly words: Words;
  readonly offset: number;
  /** Its statements are not set. */
  readonly isDeleted: boolean;
}

class Session {
  readonly #syntax: SetSyntax;
  readonly #isJunos: boolean;
  readonly #match: (words: Words) => Match;
  readonly #ranges = new Ranges();
  readonly #blocks: Block[] = [];
  /** The present position last, and before it those that `exit` returns to. */
  #positions: Words[] = [];
  /** Where the output of the last `show` begins. */
  #shown: Words | undefined;

  constructor(syntax: SetSyntax, onAbbreviation: OnAbbreviation | undefined) {
    this.#match = (words) => matchWords(syntax, words, onAbbreviation);
    this.#syntax = syntax;
    this.#isJunos = syntax.vendor === "junos";
  }

  requireClosed(): void {
    const open = this.#blocks.at(-1);
    if (open !== undefined)
      throw new SetTextError(open.offset, "the block is not closed", "check that the text is complete");
  }

  run(statement: Statement): readonly Command[] {
    const { words, end, offset, isPrompted } = statement;
    if (isPrompted || end === "banner") this.#shown = undefined;
    if (end === "banner") {
      this.requireClosed();
      if (textOf(words) !== textOf(this.#position)) this.#positions = [words];
      return [];
    }
    if (end === "}") {
      if (this.#blocks.pop() === undefined) throw new SetTextError(offset, "} closes no block");
      return [];
    }
    if (words.length === 0 && end === "line") return [];
    const mayBeCommand = this.#blocks.length === 0 || isBare(words[1], "/");
    return (mayBeCommand ? this.#command(statement) : undefined) ?? this.#configuration(statement);
  }

  get #position(): Words {
    return this.#positions.at(-1) ?? [];
  }

  /** Undefined if the statement has no verb. */
  #command(statement: Statement, from?: Words): readonly Command[] | undefined {
    const [first, ...rest] = statement.words;
    const name = first?.form === "bare" ? first.text : "";
    const verb = VERBS.find((each) => each === name);
    if (verb === "set" && statement.end === "{") return this.#configuration({ ...statement, words: rest });
    if (statement.end === "{") return undefined;
    if (verb !== undefined) return this.#apply(verb, this.#path(rest, from), statement.offset);
    if (name === "insert") return this.#insert(this.#path(rest, from), statement.offset);
    if (name === "top" && rest.length > 0 && from === undefined)
      return this.#command({ ...statement, words: rest }, []);
    if (name === "wildcard" && /^range (?:set|delete|deactivate) /u.test(textOf(rest)))
      return this.#command({ ...statement, words: rest.slice(1).map(withBraceRanges) }, from);
    if (statement.end === ";") return undefined;
    if (name === "annotate") return [{ verb: name, offset: statement.offset }];
    if (IGNORED.test(textOf(statement.words)) || this.#moves(name, rest, from)) return [];
    if (REFUSED.test(name))
      throw new SetTextError(statement.offset, `${name} is not supported`, "write set and delete lines");
    return undefined;
  }

  #moves(name: string, rest: Words, from: Words | undefined): boolean {
    if (name === "edit") this.#positions.push(this.#path(rest, from));
    else if (name === "top" || (name === "exit" && /^(?:all|configuration-mode)$/u.test(textOf(rest))))
      this.#positions = [];
    else if ((name === "exit" || name === "quit") && rest.length === 0) this.#positions.pop();
    else if ((name === "up" || name === "..") && /^\d{0,2}$/u.test(textOf(rest))) this.#up(Number(rest[0]?.text ?? 1));
    else if (name === "show" || name === "info") this.#shown = this.#outputPosition(rest, from);
    else return false;
    return true;
  }

  /** Junos has no level between a unit and `family inet`. */
  #up(levels: number): void {
    const match = this.#match(this.#position);
    if ("misfit" in match) throw new SetTextError(match.misfit.offset, match.misfit.message);
    const steps = stepsTo(match.ends[0]).filter(
      ({ schema }, at, all) => schema.name !== "family" || at === all.length - 1,
    );
    this.#positions.push(this.#position.slice(0, steps.at(-1 - levels)?.end ?? 0));
  }

  /** `show configuration protocols` prints what is below `protocols`, unless it is piped to `display set`. */
  #outputPosition(words: Words, from: Words | undefined): Words {
    if (!this.#isJunos) return this.#position;
    const pipe = words.findIndex(({ text, form }) => form === "bare" && text.startsWith("|"));
    if (/\bdisplay set\b(?! relative)/u.test(textOf(words))) return [];
    const path = pipe < 0 ? words : words.slice(0, pipe);
    return isBare(path[0], "configuration") ? path.slice(1) : this.#path(path, from);
  }

  /** In SR Linux, `/` starts from the top. */
  #path(words: Words, from?: Words): Words {
    const [first, ...rest] = words;
    const isAbsolute = !this.#isJunos && first?.form === "bare" && first.text.startsWith("/");
    const start = from ?? this.#blocks.at(-1)?.words ?? this.#shown ?? this.#position;
    const path = isAbsolute
      ? [{ ...first, text: first.text.slice(1) }, ...rest].slice(Number(first.text === "/"))
      : [...start, ...words];
    if (path.length > MAX_WORDS) throw tooManyWords(first?.offset ?? 0);
    return path;
  }

  #matches(path: Words): readonly Match[] {
    return this.#ranges.expand(path).map(this.#match);
  }

  #apply(verb: Verb, path: Words, offset: number): readonly Command[] {
    if (path.length === 0) throw new SetTextError(offset, `${verb} needs a path`);
    return this.#matches(path).flatMap((match): readonly Command[] => {
      if ("misfit" in match) return [{ verb: "misfit", ...match.misfit }];
      if (verb === "set") return this.#set(match.ends, offset);
      return match.ends.map((end) => {
        const step = this.#holderOf(end);
        return { verb, step, offset, value: step === end ? undefined : end };
      });
    });
  }

  /** `deactivate ... local-as 65000` means `local-as`, of which the number is a leaf. */
  #holderOf(step: Step): Step {
    const { schema, parent } = step;
    const isValue = schema.kind === "leaf" && this.#syntax.keywordsIn(schema.parent).omitted === schema;
    return isValue && parent !== undefined ? parent : step;
  }

  /** In SR Linux, the values of a leaf-list replace those that it had. */
  #set(ends: readonly Step[], offset: number, isHead = false): readonly Command[] {
    const bare = ends.find(({ node }) => node === undefined);
    if (bare !== undefined) return [missingValue(this.#syntax.nameOf(bare.schema), bare, offset)];
    return ends.flatMap((step, at): readonly Command[] => {
      const replaces = !this.#isJunos && step.schema.kind === "leaf-list" && ends[at - 1]?.schema !== step.schema;
      const set = { verb: "set", step, offset, isHead } as const;
      return replaces ? [{ verb: "replace", step: wholeList(step), offset }, set] : [set];
    });
  }

  /** `insert POLICY term b before term a`. The anchor may lack its keyword. */
  #insert(path: Words, offset: number): readonly Command[] {
    const at = path.map((word) => isBare(word, "before") || isBare(word, "after")).lastIndexOf(true);
    // SR Linux's `diff flat` prints such lines. They add to a leaf-list.
    if (at < 0 && !this.#isJunos) return this.#apply("set", path, offset).filter(({ verb }) => verb !== "replace");
    const moved = this.#match(at < 0 ? [] : path.slice(0, at));
    if ("misfit" in moved) return [{ verb: "misfit", ...moved.misfit }];
    const [step, other] = moved.ends;
    if (step?.node === undefined || other !== undefined || step.segment.kind === "node")
      throw new SetTextError(offset, "insert needs one list entry, before or after, and another entry");
    const start = step.parent?.end ?? 0;
    const hasKeyword = this.#syntax.keywordsIn(step.schema.parent).omitted !== step.schema;
    const keys = path.slice(at + 1 + Number(hasKeyword && isBare(path[at + 1], path[start]?.text ?? "")));
    const found = this.#match([...path.slice(0, start + Number(hasKeyword)), ...keys]);
    if ("misfit" in found) return [{ verb: "misfit", ...found.misfit }];
    const [anchor, more] = found.ends;
    if (anchor?.node?.schema !== step.schema || more !== undefined)
      throw new SetTextError(offset, "insert needs two entries of the same list");
    return [{ verb: "insert", step, anchor, where: isBare(path[at], "before") ? "before" : "after", offset }];
  }

  /** A statement without a verb, or the head of a block. */
  #configuration({ words, end, offset }: Statement): readonly Command[] {
    const count = words.findIndex((word) => !isTags([word]));
    if (count < 0) throw new SetTextError(offset, "expected a statement");
    if (isBare(words[0], "+") || isBare(words[0], "-"))
      throw new SetTextError(offset, "a difference with + and - is not supported", "write set and delete lines");
    if (this.#isJunos && end === "line" && !this.#mayLackSemicolon(words))
      throw new SetTextError(offset, "expected a set or delete line, or a statement that ends with ; or {");
    const tags = words.slice(0, count).flatMap(({ text }) => TAGS.get(text) ?? []);
    const path = this.#path(words.slice(count));
    const isInDeleted = this.#blocks.at(-1)?.isDeleted === true;
    const isDeleted = isInDeleted || tags.includes("delete");
    const isTopLevel = this.#blocks.length === 0;
    if (end === "{" && this.#blocks.push({ words: path, offset, isDeleted }) > MAX_WORDS) throw tooManyWords(offset);
    if (isInDeleted) return [];
    const matches = this.#matches(path);
    if (!this.#isJunos && isTopLevel && end === "line" && matches.every(endsInParent)) this.#enter(path);
    return matches.flatMap((match): readonly Command[] => {
      if ("misfit" in match) return [{ verb: "misfit", ...match.misfit }];
      const tagged = this.#tagged(match.ends, end === "{" ? path.length - 1 : path.length - words.length + count);
      const marks = tags.flatMap((verb) => tagged.map((step) => ({ verb, step, offset })));
      // The head of a block may be a list without keys, as in `name-server { 192.0.2.1; }`.
      const set = end === "{" ? match.ends.filter(({ node }) => node !== undefined) : match.ends;
      return isDeleted ? marks : [...marks, ...this.#set(set, offset, end === "{")];
    });
  }

  /** People leave it out inside a block. Other lines without one, such as a pager's, are no statements. */
  #mayLackSemicolon(words: Words): boolean {
    const startsWithKeyword = /^[a-z][a-z\d-]*$/u.test(words[0]?.text ?? "");
    return (this.#blocks.length > 0 && startsWithKeyword) || isWithheld(words.at(-1));
  }

  #enter(path: Words): void {
    this.#shown = undefined;
    this.#positions.push(path);
  }

  /**
   * The nodes that a tag applies to: after `start` words, the first that exists by itself. For `inactive: route 0/0 discard;`
   * that is the route, and for `inactive: family mpls;` it is `mpls`.
   */
  #tagged(ends: readonly Step[], start: number): readonly Step[] {
    const steps = ends.map((last) => {
      const step = stepsTo(last).find(
        ({ schema, end }) => end > start && (schema.kind !== "container" || schema.presence),
      );
      return this.#holderOf(step ?? last);
    });
    // The tag of a leaf-list applies to all its values.
    const own = steps.filter((step, at) => step.schema !== steps[at - 1]?.schema);
    return own.map((step) => (step.schema.kind === "leaf-list" ? wholeList(step) : step));
  }
}

function endsInParent(match: Match): boolean {
  return "ends" in match && match.ends.every(({ node }) => node?.kind === "container" || node?.kind === "entry");
}

function wholeList(step: Step): Step {
  const { module, name } = step.schema;
  return { ...step, node: undefined, segment: { kind: "node", module, name } };
}

function missingValue(name: string, step: Step, offset: number): Command {
  const { schema, parent } = step;
  if (schema.kind === "list")
    return {
      verb: "misfit",
      code: "missing-key",
      message: `${name} needs its key`,
      place: parent,
      below: `${schema.name}[?]`,
      step,
      offset,
    };
  return {
    verb: "misfit",
    code: "value-syntax",
    message: `${name} needs a value`,
    place: namePlace(parent, schema),
    step,
    offset,
  };
}

function textOf(words: Words): string {
  return words.map(({ text }) => text).join(" ");
}
