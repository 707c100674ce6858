/** Which features hold, and `if-feature` over them (RFC 7950 sections 7.20.1, 7.20.2). */
import {
  type Definition,
  type LinkedModule,
  type Scope,
  type SourceUnit,
  findDefinition,
  lookUpDefinition,
} from "./linked-module.ts";
import { type YangStatement, argumentOf, findChildren, splitName } from "../statement.ts";
import type { YangReport } from "../yang-report.ts";

/** Supported features by module name. A module that is not named supports none, or with `allExcept` all but those in `absent`. */
export type FeatureSelection =
  | FeaturesByModule
  | { readonly allExcept: FeaturesByModule; readonly absent?: Readonly<Record<string, readonly string[]>> }
  | "all";

type FeaturesByModule = ReadonlyMap<string, ReadonlySet<string>>;

const MAX_PARENTHESES = 50;
/** Features that depend on features, more than any in use; evaluation recurses along them. */
const MAX_CHAIN = 100;

export class FeatureSet {
  readonly #selection: FeatureSelection;
  readonly #report: YangReport;
  readonly #known = new Map<Definition, boolean>();
  readonly #open: Definition[] = [];

  constructor(selection: FeatureSelection, report: YangReport) {
    this.#selection = selection;
    this.#report = report;
  }

  /** Do all `if-feature` substatements of `statement` hold? Mistakes are reported and count as holding. */
  allows(statement: YangStatement, scope: Scope): boolean {
    return this.unmet(statement, scope) === undefined;
  }

  /** The first `if-feature` substatement that does not hold. */
  unmet(statement: YangStatement, scope: Scope): YangStatement | undefined {
    let unmet: YangStatement | undefined;
    // No short cut: every expression is looked at, so that every mistake is found.
    for (const condition of findChildren(statement, "if-feature")) {
      if (!this.#evaluate(condition, scope)) unmet ??= condition;
    }
    return unmet;
  }

  /** Nokia limits a `must` to some platforms with an extension that is written like `if-feature`. */
  ignoreMustsOfOtherPlatforms(unit: SourceUnit): void {
    const prefix = [...unit.prefixNames].find(([, module]) => module === "srl_nokia-extensions")?.[0];
    const open = prefix === undefined ? [] : [unit.parsed.statement];
    for (const statement of open) {
      for (const child of statement.children) open.push(child);
      const conditions = statement.keyword === "must" ? findChildren(statement, `${prefix ?? ""}:if-feature`) : [];
      if (!conditions.every((condition) => this.#extensionHolds(condition, unit))) unit.ignored.add(statement);
    }
  }

  /** A compiler need not understand an extension, so a mistake in it is not reported, and counts as holding. */
  #extensionHolds(condition: YangStatement, { scope }: SourceUnit): boolean {
    const expression = new FeatureExpression(tokensOf(condition.argument ?? ""), (name) => {
      const definition = lookUpDefinition("feature", splitName(name), scope);
      return definition === undefined || this.#holds(definition);
    });
    return expression.value() ?? true;
  }

  /** Names of the module's features that hold, sorted. */
  enabled(module: LinkedModule): readonly string[] {
    return [...module.definitions.feature]
      .filter(([, definition]) => this.#holds(definition))
      .map(([name]) => name)
      .sort();
  }

  #holds(definition: Definition): boolean {
    const known = this.#known.get(definition);
    if (known !== undefined) return known;
    if (this.#open.includes(definition)) {
      this.#report.error(
        "circular-feature",
        `feature ${argumentOf(definition.statement)} depends on itself`,
        this.#open.map((each) => each.statement.position),
      );
      return true;
    }
    if (this.#open.length >= MAX_CHAIN) {
      const { position } = definition.statement;
      this.#report.error("nesting-too-deep", `more than ${String(MAX_CHAIN)} features in a chain`, position);
      return true;
    }
    this.#open.push(definition);
    const module = definition.scope.unit.module.name;
    const selected = isSelected(this.#selection, module, argumentOf(definition.statement));
    // RFC 7950 section 7.20.2: a feature with if-feature holds only where that holds.
    const holds = this.allows(definition.statement, definition.scope) && selected;
    this.#open.pop();
    this.#known.set(definition, holds);
    return holds;
  }

  #evaluate(condition: YangStatement, scope: Scope): boolean {
    const text = argumentOf(condition);
    const tokens = tokensOf(text);
    const parser = new FeatureExpression(tokens, (name) => {
      const definition = findDefinition("feature", name, scope, condition, this.#report);
      return definition === undefined || this.#holds(definition);
    });
    const tooNew = scope.unit.parsed.yangVersion === "1" && tokens.length > 1;
    const value = tooNew && !this.#report.tolerant ? undefined : parser.value();
    if (tooNew || value === undefined) {
      this.#report.error("invalid-if-feature", `cannot read the feature expression ${text}`, condition.position, {
        expected:
          scope.unit.parsed.yangVersion === "1"
            ? "one feature name (YANG 1)"
            : "features joined by 'and' and 'or', 'not' before a factor, parentheses",
      });
    }
    return value ?? true;
  }
}

function tokensOf(expression: string): readonly string[] {
  return expression.match(/[()]|[^\s()]+/gu) ?? [];
}

function isSelected(selection: FeatureSelection, module: string, feature: string): boolean {
  if (selection === "all") return true;
  if (!("allExcept" in selection)) return selection.get(module)?.has(feature) ?? false;
  const { allExcept, absent = {} } = selection;
  return (
    allExcept.get(module)?.has(feature) ??
    !(Object.hasOwn(absent, module) && absent[module]?.includes(feature) === true)
  );
}

/** if-feature-expr of RFC 7950 section 14: `not` binds closest, then `and`, then `or`. */
class FeatureExpression {
  readonly #tokens: readonly string[];
  readonly #holds: (name: string) => boolean;
  #at = 0;
  #depth = 0;

  constructor(tokens: readonly string[], holds: (name: string) => boolean) {
    this.#tokens = tokens;
    this.#holds = holds;
  }

  /** undefined when the tokens are no expression. */
  value(): boolean | undefined {
    const value = this.#or();
    return this.#at === this.#tokens.length ? value : undefined;
  }

  #or(): boolean | undefined {
    let value = this.#and();
    while (value !== undefined && this.#tokens[this.#at] === "or") {
      this.#at += 1;
      const right = this.#and();
      value = right === undefined ? undefined : value || right;
    }
    return value;
  }

  #and(): boolean | undefined {
    let value = this.#factor();
    while (value !== undefined && this.#tokens[this.#at] === "and") {
      this.#at += 1;
      const right = this.#factor();
      value = right === undefined ? undefined : value && right;
    }
    return value;
  }

  #factor(): boolean | undefined {
    let negated = false;
    while (this.#tokens[this.#at] === "not") {
      negated = !negated;
      this.#at += 1;
    }
    const value = this.#primary();
    return value === undefined ? undefined : value !== negated;
  }

  #primary(): boolean | undefined {
    const token = this.#tokens[this.#at];
    this.#at += 1;
    if (token === "(") {
      if (this.#depth === MAX_PARENTHESES) return undefined;
      this.#depth += 1;
      const value = this.#or();
      this.#depth -= 1;
      const closed = this.#tokens[this.#at] === ")";
      this.#at += 1;
      return closed ? value : undefined;
    }
    if (token === undefined || token === ")" || token === "and" || token === "or") return undefined;
    return this.#holds(token);
  }
}
