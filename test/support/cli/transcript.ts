/** Predictions as text, in the notation of docs/reference/dialects.md. */
import { dialectModule, dialectOf } from "../../../codec/cli/dialect.ts";
import { predict } from "../../../codec/cli/predict/predict.ts";
import { stateOf } from "../../../codec/cli/predict/state.ts";
import { treeOfLines } from "../../../codec/cli/read-lines.ts";
import { splitLines } from "../../../codec/cli/split-lines.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { valueOf } from "../results.ts";

export function ownDialect(patterns, fields = {}) {
  const text = dialectModule({ patterns: [patterns], ...fields });
  const schema = valueOf(compileYang([{ name: "dialect", text }], { implement: "all", features: "all" }));
  const dialect = dialectOf(schema);
  return { dialect, read: (config) => treeOfLines(schema, dialect, splitLines(config, dialect)) };
}

/** Runs the rows that start with `> ` on the configuration before the first of them, and writes the other rows again. */
export function replayed({ dialect, read }, transcript) {
  const config = transcript.slice(0, transcript.search(/^> /mu));
  let state = stateOf(read(config));
  const rows = [];
  for (const [row, command] of transcript.matchAll(/^> (.*)$/gmu)) {
    const prediction = predict(dialect, state, command);
    rows.push(row, ...predictedRows(prediction));
    state = prediction.state ?? state;
  }
  return config + rows.join("\n");
}

function predictedRows({ kind, reason, remedy, changes }) {
  if (kind === "refused") return [`! ${reason}; ${remedy}`];
  const note = kind === "unknown" ? " (no pattern)" : "";
  return changes.map(
    ({ action, blocks, text }) => `${action === "set" ? "+" : "-"} ${[...blocks, text].join(" > ")}${note}`,
  );
}
