/** `tenure load` on a CLI device runs the text's commands on the desired configuration, and asks for their result. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { NUMBER_EDIT, readNumbers } from "../../codec/cli/number-set.ts";
import { NUMBER } from "../../codec/cli/pattern.ts";
import type { Effect } from "../../codec/cli/predict/predict.ts";
import { type CliState, type ConfigLine, lineAt } from "../../codec/cli/predict/state.ts";
import { located } from "../../codec/cli/split-lines.ts";
import { type LineProblem, problemDiagnostic } from "../../codec/cli/typed/line-problems.ts";
import { missNotes } from "../../codec/cli/typed/miss-reports.ts";
import { isFixedLine, runText, writtenPaths } from "../../codec/cli/typed/run-text.ts";
import { missingListProblem, textNotes } from "../../codec/cli/typed/text-notes.ts";
import type { TypedLine, Typing } from "../../codec/cli/typed/type-lines.ts";
import { runnable, typedText } from "../../codec/cli/typed/typed-text.ts";
import { type Result, failure, ok } from "../../model/diagnostic.ts";
import { formatInstancePath, isInSubtree } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import type { Steps } from "../../model/steps.ts";
import type { DataTree } from "../../model/tree.ts";
import { type TextCheck, textProblems } from "../../plan/cli/text-problems.ts";
import type { YieldBase } from "../compile/node-yields.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice } from "../desired-state.ts";
import type { CompiledEdit, LoadEdit } from "../edits/edit.ts";
import { keptLines, keptTree } from "./kept-lines.ts";
import { omittedValue, priorityList, yieldsOfLine } from "./line-nodes.ts";
import { entryPath } from "../ownership/draft/list-order.ts";
import { presentTree, shownTree } from "./present-lines.ts";
import type { Identify } from "../../codec/cli/line-identity.ts";

export interface TextLoad extends Pick<TextCheck, "unknownLines"> {
  readonly file: LoadEdit["file"];
  /** The paths of the subtrees that the text replaces. */
  readonly replaced: readonly string[];
  readonly base: YieldBase;
}

interface LoadTarget {
  readonly schema: Schema;
  readonly desired: Pick<DesiredDevice, "items">;
  readonly identify?: Identify | undefined;
}

export function* loadedLines(dialect: Dialect, load: TextLoad, target: LoadTarget): Steps<Result<CompiledEdit>> {
  const { file, replaced, base, unknownLines } = load;
  const text = located(file.name, () => runnable(typedText(file.text, dialect)));
  if (text.kind === "error") return text;
  if (text.value.lines.length === 0) return ok({ yields: [], clear: [] });
  yield;
  const present = presentTree(dialect, target.schema, target.desired.items);
  const isMerge = replaced.length === 0;
  const isWhole = replaced.includes("/");
  const start = isWhole ? keptTree(dialect, present, text.value) : remainder(dialect, target, replaced);
  const run = yield* runText(dialect, text.value, {
    start,
    replaced: isMerge ? undefined : present,
    identify: target.identify,
    keepsFixedLines: true,
    refusesTypos: unknownLines !== "none",
  });
  const problems: LineProblem[] = [
    ...(yield* textProblems(dialect, run, { present, isPlanned: true, unknownLines })),
    ...run.typed.flatMap((each) => missingListProblem(each) ?? []),
  ];
  if (problems.length > 0) return failure(problems.map((each) => problemDiagnostic(base.writer, each)));
  const { yields, clear } = yield* requestOf(run, base);
  const kept = isWhole ? keptLines(dialect, start, run.state).flatMap((line) => yieldsOfLine(line, base)) : [];
  const requested = new Set(yields.map((each) => each.text));
  const missed = (yield* missNotes(run.misses, text.value.looksPrinted, " in desired state")).map(noteText);
  return ok({
    yields: [...kept.filter((each) => !requested.has(each.text)), ...yields],
    clear,
    written: writtenPaths(run),
    ...(run.counted.length > 0 && { counted: run.counted }),
    notes: [...textNotes(dialect, text.value, run, isMerge).map(noteText), ...missed],
    missed,
  });
}

function noteText({ number, message }: LineProblem): string {
  return `line ${String(number)}: ${message}`;
}

function remainder(dialect: Dialect, { schema, desired }: LoadTarget, replaced: readonly string[]): DataTree {
  if (replaced.length === 0) return presentTree(dialect, schema, desired.items);
  const isKept = (path: string): boolean => !replaced.some((root) => isInSubtree(path, root));
  const items = Array.from(desired.items.values(), ({ item }) => item).filter(({ path }) => isKept(path));
  const ordered = items.map((item) =>
    item.kind === "order" ? { ...item, order: item.order.filter((key) => isKept(entryPath(item.path, key))) } : item,
  );
  return shownTree(
    dialect,
    schema,
    ordered.filter((item) => item.kind !== "order" || item.order.length > 0),
  );
}

/** Each line that a command states or changes is requested as it is at the end, even if desired state has it already. */
function* requestOf({ state, typed }: Typing, base: YieldBase): Steps<CompiledEdit> {
  const yields = new Map<string, Yield>();
  const clear = new Set<string>();
  for (const { line, prediction } of typed) {
    yield;
    if (prediction.kind === "refused") continue;
    const writer = { ...base.writer, line: line.number };
    for (const { path } of removedBy(prediction)) clear.add(formatInstancePath(path));
    for (const final of keptBy(prediction, state)) {
      if (!yields.has(formatInstancePath(final.path)))
        for (const each of priorityList(state, final, { ...base, writer })) yields.set(each.text, each);
      const all = yieldsOfLine(final, { ...base, writer });
      const own =
        final.pattern.kind === "numbers"
          ? numbersRequest(line, prediction, all)
          : { yields: all, clear: omittedValue(final) };
      for (const each of own.yields) yields.set(each.text, each);
      for (const path of own.clear) clear.add(path);
    }
  }
  return { yields: [...yields.values()], clear: [...clear] };
}

function removedBy({ stated, changes }: Effect): readonly ConfigLine[] {
  const lines = [...stated.filter(({ isAbsent }) => isAbsent), ...changes.filter(({ action }) => action === "remove")];
  return lines.filter((line) => !isFixedLine(line));
}

function keptBy({ stated, changes, implied }: Effect, end: CliState): readonly ConfigLine[] {
  const derived = changes.filter(({ isDerived }) => isDerived);
  return [...stated, ...derived, ...implied].flatMap((line) =>
    isFixedLine(line) ? [] : (lineAt(end, line.path) ?? []),
  );
}

/** `add` and `remove` ask only for their own numbers, so that one which was added out of band stays. */
function numbersRequest({ text }: TypedLine["line"], { changes }: Effect, all: readonly Yield[]): CompiledEdit {
  const path = all[0]?.text ?? "";
  const [, verb, list = ""] = NUMBER_EDIT.exec(text) ?? [];
  const isNew = changes.some(({ old }) => old === undefined);
  if (verb === undefined || isNew) return { yields: all, clear: [path] };
  const named = new Set(readNumbers(list)?.map((each) => `${path}/${NUMBER}[.='${String(each)}']`));
  return { yields: all.filter((each) => each.text === path || named.has(each.text)), clear: [...named] };
}
