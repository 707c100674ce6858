/** The templates of a definition as patterns, which give the parameters back from a value. */
import type { PositionedValue } from "../../../codec/yaml/read-yaml.ts";
import { CompileBudget } from "../../compile/compile-budget.ts";
import { GLOBAL_NAMES, type Scope, evaluate, readTemplate, scalarText } from "../../compile/expression.ts";
import type { DefinitionDocument, Rule } from "../../documents/document-types.ts";

/** A place in the parameters, such as `mtu` or `ports.*.name`, where `*` is any item of a list. */
export type Unknown = string;

/** Text, a plain parameter, or any other expression, which matches everything. */
type Part = string | { readonly unknown: Unknown | undefined };
export type Pattern = readonly Part[];

export type Bindings = ReadonlyMap<Unknown, unknown>;

const REFERENCE = /^[A-Za-z_]\w*(?:\.[A-Za-z_]\w*)*$/u;

/** Reads the templates of one rule or resource. */
export class PatternReader {
  readonly #rule: Pick<Rule, "for" | "position">;
  readonly #scope: Scope | undefined;
  readonly #variables = new Map<string, Unknown | undefined>();

  /** With a scope, an expression that reads only the device becomes text. */
  constructor(rule: Pick<Rule, "for" | "position">, scope?: Scope) {
    this.#rule = rule;
    this.#scope = scope;
    for (const { variable, expression } of rule.for) {
      const list = this.#unknownOf(expression);
      this.#variables.set(variable, list && `${list}.*`);
    }
  }

  read(text: string): Pattern {
    const variables = new Set([...GLOBAL_NAMES, ...this.#variables.keys()]);
    const template = readTemplate(text, this.#rule.position, { variables, parameters: undefined });
    if (template.kind === "error") return [{ unknown: undefined }];
    return template.value.parts.map((part) => {
      if (typeof part === "string") return part;
      const isOpen = part.text.split(/\W+/u).some((word) => word === "params" || this.#variables.has(word));
      const value = isOpen || this.#scope === undefined ? undefined : evaluate(part, this.#scope, new CompileBudget());
      return (value?.kind === "ok" ? scalarText(value.value) : undefined) ?? { unknown: this.#unknownOf(part.text) };
    });
  }

  #unknownOf(expression: string): Unknown | undefined {
    const text = expression.trim().replace(/^string\((.*)\)$/u, "$1");
    const [first = "", ...rest] = REFERENCE.test(text) ? text.split(".") : [];
    if (first === "params") return rest.length > 0 ? rest.join(".") : undefined;
    const item = this.#variables.get(first);
    return item && [item, ...rest].join(".");
  }
}

export function literalOf(pattern: Pattern): string | undefined {
  return pattern.every((part) => typeof part === "string") ? pattern.join("") : undefined;
}

export function unknownsOf(pattern: Pattern): Unknown[] {
  return pattern.flatMap((part) => (typeof part === "string" ? [] : (part.unknown ?? [])));
}

/** An expression within a text ends where the text after it first follows. Undefined if the value does not match. */
export function matchPattern(pattern: Pattern, value: unknown): Bindings | undefined {
  const [only] = pattern;
  if (pattern.length === 1 && typeof only === "object")
    return new Map(only.unknown === undefined ? [] : [[only.unknown, value]]);
  const text = scalarText(value);
  if (text === undefined) return undefined;
  const bindings = new Map<Unknown, unknown>();
  let at = 0;
  for (const [index, part] of pattern.entries()) {
    if (typeof part === "string") {
      if (!text.startsWith(part, at)) return undefined;
      at += part.length;
      continue;
    }
    const rest = pattern.slice(index + 1);
    const [next] = rest;
    const last = literalOf(rest);
    const end =
      last === undefined ? (typeof next === "string" ? text.indexOf(next, at) : at) : text.length - last.length;
    if (end < at) return undefined;
    if (part.unknown !== undefined) bindings.set(part.unknown, text.slice(at, end));
    at = end;
  }
  return at === text.length ? bindings : undefined;
}

export function requiredParameters({ parameters: { required } }: DefinitionDocument): readonly string[] {
  return Array.isArray(required) ? required.map(String) : [];
}

/** The parameters that are required or used, but are no plain key or value of any rule or resource. */
export function hiddenParameters(definition: DefinitionDocument): readonly string[] {
  const { rules, resources = [] } = definition;
  const users = [
    ...rules.map((rule) => ({ rule, texts: [rule.path, ...stringsOf(rule.value?.data)], isRead: !rule.absent })),
    ...resources.map((rule) => ({ rule, texts: stringsOf(rule.spec), isRead: true })),
  ];
  const plain = new Set(
    users
      .filter(({ isRead }) => isRead)
      .flatMap(({ rule, texts }) => texts.flatMap((text) => unknownsOf(new PatternReader(rule).read(text))))
      .map((unknown) => unknown.split(".")[0]),
  );
  const used = users
    .flatMap(({ rule, texts }) => [...texts, rule.when?.expression ?? "", ...rule.for.map((loop) => loop.expression)])
    .flatMap((text) => [...text.matchAll(/\bparams(?:\.|\[\s*['"])([\w-]+)/gu)].map(([, name = ""]) => name));
  return [...new Set([...requiredParameters(definition), ...used])].filter((name) => !plain.has(name));
}

function stringsOf(data: PositionedValue | undefined): string[] {
  if (data === undefined) return [];
  if (data.kind === "scalar") return typeof data.value === "string" ? [data.value] : [];
  return (data.kind === "map" ? data.entries.map(({ value }) => value) : data.items).flatMap(stringsOf);
}
