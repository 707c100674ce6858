/** Required or forbidden lines of a compliance rule. Each node's value is true, or the text of a violation. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { located } from "../../codec/cli/split-lines.ts";
import { typedText } from "../../codec/cli/typed/typed-text.ts";
import { treeInSteps } from "../../codec/items.ts";
import type { Steps } from "../../model/steps.ts";
import { ruleVerdicts } from "./rule-verdicts.ts";
import type { Answer, LinesSubject, NodeReader, QueryModel, Unanswerable } from "./subject.ts";
import { ANY_SHAPE } from "./value-shape.ts";

export function linesReader(subject: LinesSubject, { schema }: QueryModel): NodeReader | Unanswerable {
  const dialect = dialectOf(schema);
  if (dialect === undefined)
    return { reason: "not-in-model", message: "lines need a CLI device, or the modules of Junos or SR Linux" };
  for (const field of ["lines", "having", "noOther"] as const) {
    const text = subject[field];
    if (text === undefined) continue;
    const typed = located(field, () => typedText(text, dialect));
    if (typed.kind === "error") return { reason: "not-evaluated", message: typed.diagnostics[0]?.message ?? "" };
    if (typed.value.lines.length === 0) return { reason: "not-evaluated", message: "the rule has only comments" };
  }
  return {
    schemaPaths: "all",
    shape: ANY_SHAPE,
    *read({ items, secretTest }): Steps<Answer> {
      const tree = yield* treeInSteps(
        schema,
        Array.from(items.values(), ({ item }) => item),
      );
      if (tree.kind === "error")
        return {
          nodes: [],
          gaps: [{ reason: "not-evaluated", message: "the configuration does not fit its dialect" }],
        };
      const all = yield* ruleVerdicts(dialect, subject, tree.value, secretTest);
      return {
        nodes: all.flatMap(({ path, value }) =>
          value === undefined ? [] : { path, value, isDefault: false, subtrees: [], schemaPaths: "all" },
        ),
        gaps: all.flatMap(({ path, value }) =>
          value === undefined
            ? { reason: "not-evaluated", message: `${path} has a secret, which rules cannot compare` }
            : [],
        ),
      };
    },
  };
}
