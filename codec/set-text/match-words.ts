/**
 * Finds the nodes that the words of one statement name. After a leaf, its siblings may follow:
 *
 *     interfaces ge-0/0/0 unit 0 vlan-id 5 family mpls
 *     -> configuration/interfaces/interface[ge-0/0/0]/unit[0]/vlan-id = 5, and .../unit[0]/family/mpls
 */
import { WITHHELD_SECRET } from "../data-scope.ts";
import { whyAbsentByName } from "../../model/absence.ts";
import { ARGUMENT_KEY, KEYWORDS_WITH_ARGUMENT, KEYWORD_KEY } from "../../model/keyword-keys.ts";
import { type InstancePath, type PathSegment, formatInstancePath } from "../../model/path.ts";
import {
  type DataSchemaNode,
  type LeafListSchema,
  type LeafSchema,
  type ListSchema,
  type ParentSchemaNode,
  childSchemas,
  isParentSchema,
} from "../../model/schema.ts";
import { type DataNode, NO_CHILDREN, segmentOf } from "../../model/tree.ts";
import { type Value, plainValue } from "../../model/value.ts";
import { describeType, simpleTypesOf } from "../../model/values/canonical-value.ts";
import { type DataPlace, type Problem, namePlace } from "../data-findings.ts";
import { SIGNS, keyKeyword } from "./junos-keywords.ts";
import { completionOf, keywordRemedy } from "./near-keywords.ts";
import { interfaceAndUnit } from "./junos-spellings.ts";
import { type Word, isBare, isWithheld } from "./statements.ts";
import type { SetSyntax } from "./syntax.ts";
import { readValue } from "./values.ts";

export interface Step extends DataPlace {
  readonly parent: Step | undefined;
  readonly segment: PathSegment;
  readonly schema: DataSchemaNode;
  /** Without children. Undefined for a list without its keys, or a leaf without its value. */
  readonly node: DataNode | undefined;
  /** Its last word. */
  readonly word: Word | undefined;
  /** How many words of the statement lead up to its end. */
  readonly end: number;
}

/** A statement that does not fit the modules. The message quotes no value. */
export interface Misfit extends Problem {
  readonly offset: number;
  /** The last node that was recognised. */
  readonly step: Step | undefined;
}

/** The innermost nodes of a statement, in its order. */
export type Match = { readonly ends: readonly Step[] } | { readonly misfit: Misfit };

/** Is told of each word that is read as a longer keyword. */
export type OnAbbreviation = (word: Word, keyword: string) => void;

/** Keywords may be abbreviated only with `onAbbreviation`. */
export function matchWords(syntax: SetSyntax, words: readonly Word[], onAbbreviation?: OnAbbreviation): Match {
  return new Matcher(syntax, words, onAbbreviation).match();
}

/** Outermost first. */
export function stepsTo(step: Step | undefined): readonly Step[] {
  const steps: Step[] = [];
  for (let at = step; at !== undefined; at = at.parent) steps.push(at);
  return steps.reverse();
}

export function pathOf(step: Step): InstancePath {
  return stepsTo(step).map(({ segment }) => segment);
}

export function pathTextOf(step: Step): string {
  return formatInstancePath(pathOf(step));
}

/** Junos allows a wildcard or variable of a group in the place of most numbers. */
const GROUP_PATTERN = "a string that matches <.*>|$.*, or ";

class Matcher {
  readonly #syntax: SetSyntax;
  readonly #words: Word[];
  readonly #onAbbreviation: OnAbbreviation | undefined;
  readonly #ends: Step[] = [];
  /** Words that a short form was expanded by. */
  #added = 0;
  #next = 0;
  #parent: Step | undefined;
  #misfit: Misfit | undefined;

  constructor(syntax: SetSyntax, words: readonly Word[], onAbbreviation: OnAbbreviation | undefined) {
    this.#onAbbreviation = onAbbreviation;
    this.#syntax = syntax;
    this.#words = [...words];
  }

  match(): Match {
    for (let word = this.#words[0]; word !== undefined; word = this.#words[this.#next]) {
      const child = this.#child(word) ?? this.#abbreviated(word);
      if (child === undefined) this.#unknown(word);
      else this.#enter(child, word);
      if (this.#misfit !== undefined) return { misfit: this.#misfit };
    }
    const parent = this.#parent;
    const isBareParent = parent !== undefined && !stepsTo(this.#ends.at(-1)).includes(parent);
    return { ends: isBareParent ? [...this.#ends, parent] : this.#ends };
  }

  get #parentSchema(): ParentSchemaNode | undefined {
    return parentSchemaOf(this.#parent);
  }

  /** Takes the word if it is a keyword. */
  #child(word: Word): DataSchemaNode | undefined {
    if (isWithheld(word)) return undefined;
    const { byWord, omitted } = this.#syntax.keywordsIn(this.#parentSchema);
    const hasValue = this.#ends.some(({ schema }) => schema === omitted);
    const isValuePlace = omitted !== undefined && omitted.kind !== "container" && !hasValue;
    const mayBeKeyword = word.form === "bare" || (word.form === "parameter" && !isValuePlace);
    const named = mayBeKeyword ? (byWord.get(word.text) ?? (hasValue ? this.#leaveFor(word) : undefined)) : undefined;
    if (named !== undefined) this.#next += 1;
    return named ?? (hasValue ? undefined : omitted);
  }

  /** Never after a value, where the word may be the rest of that: `description to dis`. */
  #abbreviated(word: Word): DataSchemaNode | undefined {
    if (this.#onAbbreviation === undefined || word.form !== "bare" || this.#ends.length > 0) return undefined;
    const { byWord } = this.#syntax.keywordsIn(this.#parentSchema);
    const keyword = completionOf(word.text, [...byWord.keys()]);
    if (keyword === undefined) return undefined;
    this.#onAbbreviation(word, keyword);
    this.#next += 1;
    return byWord.get(keyword);
  }

  /** A container with a value acts as a leaf, so its siblings may follow: `then metric 10 accept`. */
  #leaveFor({ text }: Word): DataSchemaNode | undefined {
    if (this.#parent?.schema.kind !== "container") return undefined;
    const { parent } = this.#parent;
    const sibling = this.#syntax.keywordsIn(parentSchemaOf(parent)).byWord.get(text);
    if (sibling !== undefined) this.#parent = parent;
    return sibling;
  }

  #enter(schema: DataSchemaNode, word: Word): void {
    const hasArgument = this.#next < this.#words.length;
    if (schema.kind === "container")
      this.#parent = this.#step(schema, { kind: "container", schema, children: NO_CHILDREN });
    else if (schema.kind === "list" && hasArgument) this.#entry(schema);
    else if (schema.kind === "leaf") this.#leaf(schema);
    else if (schema.kind === "leaf-list" && hasArgument) this.#leafList(schema);
    else if (schema.kind === "list" || schema.kind === "leaf-list") this.#ends.push(this.#step(schema, undefined));
    else this.#refuse(word, `${schema.name} is opaque and has no text form`, namePlace(this.#parent, schema));
  }

  #entry(schema: ListSchema): void {
    if (this.#syntax.top !== undefined && schema.name === "interface" && schema.parent?.name === "interfaces")
      this.#splitUnit();
    const words: Word[] = [];
    for (const key of schema.keys) {
      const word = this.#keyWord(schema, key, words.at(-1));
      if (word === undefined) return;
      words.push(word);
    }
    const shown = schema.keys.map(({ name }, at) => ({ name, value: words[at]?.text.slice(0, 200) ?? "" }));
    const place = {
      parent: this.#parent,
      segment: { kind: "entry", module: schema.module, name: schema.name, keys: shown },
    } as const;
    const keys = schema.keys.flatMap((key, at) => (words[at] && this.#value(key, words[at], place)) ?? []);
    if (this.#misfit === undefined)
      this.#parent = this.#step(schema, { kind: "entry", schema, keys, children: NO_CHILDREN });
    else this.#misfit = { ...this.#misfit, step: this.#step(schema, undefined) };
  }

  #splitUnit(): void {
    const word = this.#words[this.#next];
    const texts = word && interfaceAndUnit(word.text);
    if (word === undefined || texts === undefined) return;
    this.#words.splice(
      this.#next,
      1,
      ...texts.map((text, at): Word => ({ ...word, text, ...(at === 1 && { form: "bare" }) })),
    );
    this.#added += texts.length - 1;
  }

  /** SR Linux names each key but the first. */
  #keyWord(list: ListSchema, key: LeafSchema, previous: Word | undefined): Word | undefined {
    const isJunos = this.#syntax.vendor === "junos";
    if (isJunos && key.name === ARGUMENT_KEY && previous && !KEYWORDS_WITH_ARGUMENT.includes(previous.text))
      return { ...previous, text: previous.form === "pattern" ? "*" : "" };
    const keyword = isJunos ? keyKeyword(list.name, key.name) : previous && key.name;
    const isNamed = keyword === undefined || isBare(this.#words[this.#next], keyword);
    if (keyword !== undefined && isNamed) this.#next += 1;
    const word = isNamed ? this.#words[this.#next] : undefined;
    if (word === undefined || word.form === "reference" || (!isJunos && isBare(word, "*"))) {
      const what = key.name === KEYWORD_KEY ? describeType(key.type) : `its key ${keyword ?? key.name}`;
      const below = `${list.name}[${key.name}='?']`;
      this.#refuse(word ?? this.#words[this.#next - 1], `${this.#syntax.nameOf(list)} needs ${what}`, this.#parent, {
        code: "missing-key",
        below,
      });
      return undefined;
    }
    this.#next += 1;
    const sign = key.name === KEYWORD_KEY ? [...SIGNS].find(([, text]) => text === word.text) : undefined;
    return sign === undefined ? word : { ...word, text: sign[0] };
  }

  #leaf(schema: LeafSchema): void {
    const types = simpleTypesOf(schema.type).map(({ kind }) => kind);
    const word = types.every((kind) => kind === "empty") ? undefined : this.#words[this.#next];
    if (word !== undefined) this.#next += 1;
    const bits = word?.items && types.includes("bits") ? word.items.map(({ text }) => text).join(" ") : undefined;
    const given = word && bits !== undefined ? { text: bits, offset: word.offset, form: word.form } : word;
    const bare = types.includes("empty") ? plainValue("empty", "") : undefined;
    const value = given === undefined ? bare : this.#value(schema, given, namePlace(this.#parent, schema));
    this.#ends.push(this.#step(schema, value && { kind: "leaf", schema, value, origin: "set" }));
    const { followers, byWord } = this.#syntax.keywordsIn(schema.parent);
    const follower = followers.get(schema);
    const next = this.#words[this.#next];
    if (follower !== undefined && next !== undefined && !(next.form === "bare" && byWord.has(next.text)))
      this.#leaf(follower);
  }

  #leafList(schema: LeafListSchema): void {
    const word = this.#words[this.#next];
    this.#next += 1;
    const place = namePlace(this.#parent, schema);
    if (word?.items?.length === 0)
      this.#refuse(word, `the list of ${schema.name} is empty`, place, { remedy: "use delete" });
    for (const item of word?.items ?? [word]) {
      const value = item && this.#value(schema, item, place);
      if (value !== undefined)
        this.#ends.push({ ...this.#step(schema, { kind: "leaf-list-entry", schema, value }), word: item });
    }
  }

  #value(schema: LeafSchema | LeafListSchema, word: Word, place: DataPlace): Value | undefined {
    if (word.form === "reference" || word.form === "pattern") return plainValue("string", word.text);
    if (isWithheld(word) || word.text === WITHHELD_SECRET) {
      this.#refuse(word, "the device hid this value from the user", place);
      return undefined;
    }
    const read = word.items === undefined ? readValue(this.#syntax, schema, word.text) : undefined;
    if (read?.kind === "ok") return read.value;
    const expected = read === undefined ? "one value" : (read.diagnostics[0]?.expected ?? describeType(schema.type));
    const name = this.#syntax.nameOf(schema);
    this.#refuse(word, `invalid value of ${name}; expected ${expected.replace(GROUP_PATTERN, "")}`, place);
    return undefined;
  }

  #step(schema: DataSchemaNode, node: DataNode | undefined): Step {
    const { module, name } = schema;
    const segment = node === undefined ? ({ kind: "node", module, name } as const) : segmentOf(node);
    return {
      parent: this.#parent,
      segment,
      schema,
      node,
      word: this.#words[this.#next - 1],
      end: this.#next - this.#added,
    };
  }

  /** The word after a value is not quoted, since it may be the rest of a secret. */
  #unknown(word: Word): void {
    const last = this.#ends.at(-1);
    if (isWithheld(word)) this.#refuse(word, "the device hid this block from the user", this.#parent);
    else if (last?.end === this.#next - this.#added && !isEmptyLeaf(last.schema))
      this.#refuse(
        word,
        `unexpected word after the value of ${this.#syntax.nameOf(last.schema)}`,
        namePlace(last.parent, last.schema),
        {
          remedy: "quote a value that has spaces",
        },
      );
    else if (word.form !== "bare" || !/^[\w.:-]{1,100}$/u.test(word.text))
      this.#refuse(word, "expected a keyword", this.#parent, { code: "unknown-node", below: "?" });
    else this.#refuse(word, ...this.#unknownKeyword(word.text));
  }

  #unknownKeyword(name: string): readonly [string, Step | undefined, Partial<Problem>] {
    const { schema } = this.#syntax;
    const parent = this.#parentSchema;
    const absence = whyAbsentByName(schema, parent, name);
    const isState = [...childSchemas(schema, parent).values()].some((each) => each.name === name && !each.config);
    const why = absence?.reason ?? (isState ? "it is state, not configuration" : "not in the device's YANG modules");
    const remedy = absence?.remedy ?? keywordRemedy(name, [...this.#syntax.keywordsIn(parent).byWord.keys()]);
    return [`unknown keyword ${name}: ${why}`, this.#parent, { code: "unknown-node", below: name, remedy }];
  }

  #refuse(word: Word | undefined, message: string, place: DataPlace | undefined, more: Partial<Problem> = {}): void {
    this.#misfit ??= { code: "value-syntax", message, place, offset: word?.offset ?? 0, step: this.#parent, ...more };
  }
}

function parentSchemaOf(step: Step | undefined): ParentSchemaNode | undefined {
  return step !== undefined && isParentSchema(step.schema) ? step.schema : undefined;
}

function isEmptyLeaf(schema: DataSchemaNode): boolean {
  return schema.kind === "leaf" && schema.type.kind === "empty";
}
