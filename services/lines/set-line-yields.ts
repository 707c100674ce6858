/** The `lines` of a rule for Junos or SR Linux. Each statement is a `path` rule, so the nodes above it only name its place. */
import { type Command, commandsOf } from "../../codec/set-text/commands.ts";
import { type Step, pathOf, pathTextOf, stepsTo } from "../../codec/set-text/match-words.ts";
import { textDiagnostic } from "../../codec/set-text/read-set-text.ts";
import { SetTextError, type Statement, type Word, statementsOf } from "../../codec/set-text/statements.ts";
import type { SetSyntax } from "../../codec/set-text/syntax.ts";
import { TextLines } from "../../codec/text-lines.ts";
import type { PositionedValue } from "../../codec/yaml/positioned-value.ts";
import { type Result, type SourcePosition, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { listPath, listPathText } from "../../model/path.ts";
import { groupBy } from "../../model/grouped.ts";
import { isUserOrdered } from "../../model/tree.ts";
import { displayValue } from "../../model/value.ts";
import { scalarAt, stringTemplate } from "../compile/data-template.ts";
import type { Template } from "../compile/expression.ts";
import { absentYield, bareYield, inListedOrder, nodeYields } from "../compile/node-yields.ts";
import { ruleProblem } from "../compile/rule-problem.ts";
import type { Yield } from "../compile/yield.ts";
import { claimedList } from "./claimed-list.ts";
import { type LinesRound, PLACEHOLDER, linesBeforeText, templateOfPiece, withPlaceholders } from "./line-template.ts";

type Yields = Result<readonly Yield[]>;

export function setLineYields(syntax: SetSyntax, template: Template, round: LinesRound): Yields {
  const lines = new TextLines(withPlaceholders(template), template.position.source);
  const positionOf = (offset: number): SourcePosition => ({
    source: template.position.source,
    line: linesBeforeText(template) + lines.positionOf(offset).line,
    column: 1,
  });
  try {
    const rule = new SetLines(template, round, positionOf);
    const statements = allOk(Array.from(statementsOf(syntax.vendor, lines.text), (each) => rule.filled(each)));
    return statements.kind === "ok" ? rule.yields([...commandsOf(syntax, statements.value)]) : statements;
  } catch (error) {
    if (error instanceof SetTextError) return failure([textDiagnostic(error, { positionOf })]);
    throw error;
  }
}

class SetLines {
  readonly #template: Template;
  readonly #round: LinesRound;
  readonly #positionOf: (offset: number) => SourcePosition;
  /** The maps that expressions gave, by the offset of their word. */
  readonly #references = new Map<number, PositionedValue>();

  constructor(template: Template, round: LinesRound, positionOf: (offset: number) => SourcePosition) {
    this.#template = template;
    this.#round = round;
    this.#positionOf = positionOf;
  }

  filled(statement: Statement): Result<Statement> {
    return mapOk(allOk(statement.words.map((word) => this.#word(word))), (words) => ({ ...statement, words }));
  }

  yields(commands: readonly Command[]): Yields {
    const above = commands.flatMap((each) => (each.verb === "misfit" ? [] : stepsTo(each.step?.parent)));
    const places = new Set(above.map(pathTextOf));
    const all = commands.map((command): Yields => {
      const position = this.#positionOf(command.offset);
      if (command.verb === "misfit")
        return failure([ruleProblem("rule-path", command.message, position, command.remedy)]);
      if (command.verb === "annotate") return ok([]);
      // SR Linux's `set` of a leaf-list; other owners keep their values.
      if (command.verb === "replace" && command.step.schema.kind === "leaf-list") return ok([]);
      const { verb, step } = command;
      if (verb === "set") return places.has(pathTextOf(step)) ? ok([]) : this.#stated(step, position);
      if (verb === "delete" && !this.#round.rule.absent) return this.#absent(step, position);
      return failure([ruleProblem("rule-value", `this rule cannot use ${verb}`, position, "a set line")]);
    });
    return mapOk(allOk(all), (each) => [...this.#ordered(commands), ...each.flat()]);
  }

  /** Where the lines name several entries of a user-ordered list, such as the terms of a policy, they state their order. */
  #ordered(commands: readonly Command[]): readonly Yield[] {
    if (this.#round.rule.absent) return [];
    const steps = commands.flatMap((each) => (each.verb === "set" ? stepsTo(each.step) : []));
    const entries = new Map(
      steps.flatMap((step) =>
        step.node?.kind === "entry" && isUserOrdered(step.schema) ? [[pathTextOf(step), step]] : [],
      ),
    );
    return groupBy([...entries], ([path]) => listPathText(path))
      .flatMap((list) => (list.length > 1 ? list : []))
      .map(([, step]) => {
        const writer = this.#positionOf(step.word?.offset ?? 0);
        return inListedOrder(bareYield({ path: pathOf(step), schema: step.schema }, { ...this.#round.base, writer }));
      });
  }

  /** An expression is always within one word. In brackets, a list gives one word for each item. */
  #word(word: Word): Result<Word> {
    if (word.items !== undefined)
      return mapOk(allOk(word.items.map((item) => this.#words(item, true))), (items) => ({
        ...word,
        items: items.flat(),
      }));
    return mapOk(this.#words(word, false), ([filled]) => filled ?? word);
  }

  #words(word: Word, takesList: boolean): Result<readonly Word[]> {
    if (!PLACEHOLDER.test(word.text)) return ok([word]);
    const position = this.#positionOf(word.offset);
    const { scope, budget } = this.#round;
    const data = stringTemplate(templateOfPiece(this.#template, word.text, position))(scope, budget);
    if (data.kind === "error") return data;
    if (data.value.kind === "map") {
      this.#references.set(word.offset, data.value);
      return ok([{ ...word, form: "reference" }]);
    }
    const form = word.form === "bare" ? "parameter" : word.form;
    const items = takesList && data.value.kind === "sequence" ? data.value.items : [data.value];
    return allOk(
      items.map(
        (item): Result<Word> =>
          item.kind === "scalar" && item.value !== null
            ? ok({ ...word, form, text: item.written ?? String(item.value) })
            : failure([
                ruleProblem(
                  "rule-value",
                  "an expression in lines gave a list or null",
                  position,
                  "one value, or a list inside [ ]",
                ),
              ]),
      ),
    );
  }

  #stated(step: Step, position: SourcePosition): Yields {
    const { rule, base, target } = this.#round;
    const { schema, node, word } = step;
    if (schema.kind === "container" && !schema.presence && !rule.absent) return ok([]);
    const valued = node !== undefined && "value" in node && node.value.type !== "empty" ? node : undefined;
    if (rule.absent && valued?.kind === "leaf")
      return failure([
        ruleProblem(
          "rule-value",
          `${schema.name} would be removed whatever its value`,
          position,
          "delete and the line without its value, in a rule without absent",
        ),
      ]);
    if (rule.absent) return this.#absent(step, position);
    const reference = word?.form === "reference" ? this.#references.get(word.offset) : undefined;
    const data = valued && (reference ?? scalarAt(displayValue(valued.value), position));
    const path = schema.kind === "leaf-list" ? listPath(pathOf(step)) : pathOf(step);
    const made = nodeYields({ path, schema, position }, data, { base: { ...base, writer: position }, target });
    const isEntry = step.segment.kind !== "node";
    const claim = rule.exclusive
      ? claimedList(isEntry ? { path: pathOf(step), schema } : undefined, { ...base, writer: position })
      : ok([]);
    return mapOk(allOk([mapOk(made, (yields) => yields.map(inListedOrder)), claim]), (all) => all.flat());
  }

  #absent(step: Step, position: SourcePosition): Yields {
    const { base, target } = this.#round;
    return absentYield(
      { path: pathOf(step), schema: step.schema, position },
      { base: { ...base, writer: position }, target },
    );
  }
}
