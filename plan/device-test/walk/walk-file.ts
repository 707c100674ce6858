/** Takes a device to one configuration: removes what earlier ones added, then types each line as its author wrote it. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { UNMATCHED } from "../../../codec/cli/pattern.ts";
import type { Prediction } from "../../../codec/cli/predict/predict.ts";
import { MISFIT } from "../../../codec/cli/predict/refusal.ts";
import { treeOf } from "../../../codec/cli/predict/state.ts";
import type { Chain } from "../../../codec/cli/predict/store.ts";
import { TYPED_DELIMITERS, textWithBody } from "../../../codec/cli/print-lines.ts";
import { secretStart } from "../../../codec/cli/secret-words.ts";
import { hasSecret, valueText } from "../../../codec/cli/statements.ts";
import { isFixedLine } from "../../../codec/cli/typed/run-text.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { type DataTree, findNode } from "../../../model/tree.ts";
import { isPermanent } from "../../cli/permanent-blocks.ts";
import { lineText, pathOf } from "../../cli/placed-lines.ts";
import { type Typed, loaded, predictTyped, printedLine } from "./printed.ts";
import { removeAdded, removeLine } from "./remove-lines.ts";
import type { WalkStep, Walker } from "./walker.ts";

export interface WalkFile {
  readonly name: string;
  readonly text: string;
}

interface FileLine extends Typed {
  readonly origin: string;
}

/** Its commands, and the configuration that they are predicted to make of `start`. Throws CliTextError. */
export function readWalkFile(
  dialect: Dialect,
  start: DataTree,
  { name, text }: WalkFile,
): { readonly lines: readonly FileLine[]; readonly result: DataTree } {
  const { typed, state } = loaded(dialect, start, text);
  const rows = text.split(/\r{0,2}\n|\r/u);
  const open: { readonly indent: number; readonly mode: Chain }[] = [];
  const depths = new Map<number, number>();
  const lines = typed.flatMap(({ line, before, prediction }) => {
    const indent = rows[line.number - 1]?.search(/\S/u) ?? 0;
    while ((open.at(-1)?.indent ?? -1) >= indent) open.pop();
    // A profile that lacks a command of a block may find one with these words outside it.
    const indented = open.at(-1)?.mode ?? [];
    const mode = indented.length > before.modeChain.length ? indented : before.modeChain;
    const next = prediction.kind === "refused" ? [] : prediction.state.modeChain;
    const opens = next.length > mode.length || line.children.length > 0;
    if (opens) open.push({ indent, mode: next });
    // A line is repeated for each block of a range, and once more if it ends a rule list.
    const isRepeat = getOrCreate(depths, line.number, () => mode.length) !== mode.length;
    if (isRepeat || (prediction.kind !== "refused" && prediction.stated.some(isFixedLine))) return [];
    const blocks = mode.flatMap((each, at) =>
      each.pattern.has.inline === undefined ? lineText({ ...each, above: mode.slice(0, at) }) : [],
    );
    const command = textWithBody(dialect, line, TYPED_DELIMITERS);
    return { blocks, command, opens, origin: `${name}:${String(line.number)}` };
  });
  const distinct = new Map(lines.map((line) => [`${line.origin} ${keyOf(line)}`, line]));
  return { lines: [...distinct.values()], result: treeOf(state) };
}

/** Starts at the line with the index `from`. Returns the index at which it paused, or undefined at the end. */
export async function walkTo(walker: Walker, file: WalkFile, from: number): Promise<number | undefined> {
  const { device } = walker;
  const { lines, result } = readWalkFile(device.dialect, walker.start.tree, file);
  const isClear =
    from > 0 || (await removeAdded(walker, ({ placed }) => (placed && findNode(result, pathOf(placed))) !== undefined));
  if (!isClear) return 0;
  const refused = new Set<string>();
  const waiting: FileLine[] = [];
  let next = from;
  for (const line of lines.slice(from)) {
    if ((await typeLine(walker, line, refused)) !== undefined) waiting.push(line);
    next += 1;
    if (!device.hasTime()) break;
  }
  // A later line may be the one that these need.
  for (const line of waiting) {
    const obstacle = await typeLine(walker, line, refused);
    if (obstacle !== undefined) device.skip(line.origin, obstacle);
  }
  return next < lines.length ? next : undefined;
}

function keyOf({ blocks, command }: Typed): string {
  return [...blocks, command].join(" > ");
}

/** Returns the reason if the line was not sent. `refused` has the lines that the device has refused. */
async function typeLine(walker: Walker, line: FileLine, refused: Set<string>): Promise<string | undefined> {
  const { isRisky } = walker.device;
  if (walker.now.keys.has(keyOf(line))) return undefined;
  if (line.blocks.some((_, at) => refused.has(line.blocks.slice(0, at + 1).join(" > "))))
    return "the device refused its block";
  const prediction = await withoutBlockers(walker, line);
  // Any other refusal may protect the device, as from a crash.
  if (prediction.kind === "refused" && (prediction.cause !== "syntax" || prediction.reason !== MISFIT))
    return prediction.reason;
  if (prediction.kind !== "refused") {
    const isLasting = prediction.changes.some((each) => isPermanent(each) || each.pattern.has.readonly !== undefined);
    if (isLasting) return "the profile knows no way to undo it";
    if (isRisky(walker.now.tree, treeOf(prediction.state))) return "it may end management access";
  }
  const { isRefused } = await walker.send({
    ...line,
    purpose: "type",
    secrets: typedSecrets(line.command, prediction),
  });
  if (isRefused) refused.add(keyOf(line));
  if (isRefused && prediction.kind !== "accepted")
    walker.device.skip(line.origin, "neither the device nor the profile accepts it");
  return undefined;
}

/** Removes the lines of the walk that must go first, such as a value that cannot be overwritten. */
async function withoutBlockers(walker: Walker, line: FileLine): Promise<Prediction> {
  const { dialect } = walker.device;
  const { prediction } = predictTyped(dialect, walker.now.tree, line);
  if (prediction.kind !== "refused") return prediction;
  const keys = prediction.blockers.map((blocker) => printedLine(dialect, blocker).key);
  if (keys.length === 0 || keys.some((key) => walker.start.keys.has(key))) return prediction;
  for (const key of keys) {
    const blocker = walker.now.lines.find((each) => each.key === key);
    if (blocker !== undefined) await removeLine(walker, blocker);
  }
  return predictTyped(dialect, walker.now.tree, line).prediction;
}

/** The device may keep only the start of a secret, and a spelling may drop words. */
function typedSecrets(command: string, prediction: Prediction): WalkStep["secrets"] {
  if (prediction.kind !== "accepted" || prediction.stated.some(({ pattern }) => pattern.name === UNMATCHED))
    return undefined;
  const { stated } = prediction;
  if (!stated.some(({ pattern }) => pattern.value?.type === "secret")) {
    const start = secretStart(command);
    return start === undefined || stated.some(({ text }) => text.includes(command.slice(start))) ? [] : undefined;
  }
  const stored = stated.filter(hasSecret).map((each) => valueText(each) ?? "");
  const typed = stored.flatMap(
    (secret) => new RegExp(String.raw`(?<= )${RegExp.escape(secret)}\S*`, "u").exec(command)?.[0] ?? [],
  );
  return typed.length === 0 || typed.length < stored.length ? undefined : typed;
}
