/**
 * Finds the mode of each typed line, as a device does: it tries the open mode, then those around it, and ignores
 * indentation. Indentation places a line without a pattern. Where it is even, as in a saved configuration, it also ends a
 * block, which matters for a line that two modes take:
 *
 *     vrf red                   vrf red                    router bgp 1
 *      vni 5                    ip route A                  address-family ipv6
 *     ip route A                                             network N
 *                                                           neighbor P activate
 *     global: the block's       in the VRF: the block      in the family: `router bgp`
 *     lines are indented        has no indented lines      has no such line
 */
import type { Steps } from "../../../model/steps.ts";
import { nodeKey } from "../../../model/tree.ts";
import type { Dialect } from "../dialect.ts";
import { REST } from "../grammar/term.ts";
import { UNMATCHED } from "../pattern.ts";
import { type Prediction, modeAfterExit, modesAround } from "../predict/predict.ts";
import { Refused } from "../predict/refusal.ts";
import { type CliState, blockOf, chainOf, withMode } from "../predict/state.ts";
import { type Chain, isGroup } from "../predict/store.ts";
import type { Line } from "../split-lines.ts";
import { maskedText } from "../statements.ts";
import type { PromptedMode } from "./terminal-log.ts";
import { type Gap, type TypedText, everyLine } from "./typed-text.ts";

export interface TypedLine {
  readonly line: Line;
  /** In the mode that takes the line. */
  readonly before: CliState;
  readonly prediction: Prediction;
  /** The block in which its indentation places it. */
  readonly indented?: Chain;
  /** The line below which it is indented. */
  readonly parent?: Line | undefined;
  /** For the result of a whole list: the line that states one of its entries. */
  readonly sourceOf?: (text: string) => Line | undefined;
}

/** Runs a line in the state's mode, and in no other. */
export type LineRunner = (line: Line, state: CliState) => Prediction;

/** The state to go on with after a mistyped line, so that the lines after it are judged too. */
type Recovery = (typed: TypedLine) => CliState | undefined;

export interface Typing {
  readonly state: CliState;
  /** Without the lines that are indented below a refused one. */
  readonly typed: readonly TypedLine[];
}

export interface TypingOptions {
  readonly recover?: Recovery;
  /** Evenly indented lines stay in their blocks, as those of a device's output do. */
  readonly isNested?: boolean;
}

export function* typeLines(
  dialect: Dialect,
  text: TypedText,
  start: CliState,
  run: LineRunner,
  { recover, isNested = text.looksPrinted }: TypingOptions = {},
): Steps<Typing> {
  const session: Session = {
    ...{ dialect, text, run, recover, isNested },
    ...{ state: start, typed: [], range: [], isEven: true, indentsBlocks: text.isIndented },
  };
  yield* typeBlock(session, undefined, []);
  return session;
}

interface Session {
  readonly dialect: Dialect;
  readonly text: TypedText;
  readonly run: LineRunner;
  readonly recover: Recovery | undefined;
  readonly isNested: boolean;
  readonly typed: TypedLine[];
  state: CliState;
  /** The blocks that one command has entered, such as `vlan 10,20`. The last is the mode. */
  range: readonly Chain[];
  /** Since the last line at the margin, the indentation has agreed with the modes. */
  isEven: boolean;
  /** So far, no line has continued a block without being indented. */
  indentsBlocks: boolean;
}

/** Where a line stands in the text. */
interface Position {
  readonly line: Line;
  /** The block in which its indentation places it. */
  readonly indented: Chain;
  /** The line before it with the same parent. */
  readonly previous: TypedLine | undefined;
  /** All lines with the same parent. */
  readonly siblings: readonly Line[];
  readonly isOutermost: boolean;
}

function* typeBlock(session: Session, parent: Line | undefined, block: Chain): Steps<void> {
  const { text } = session;
  let indented = block;
  let previous: TypedLine | undefined;
  const siblings = parent?.children ?? text.lines;
  for (const line of siblings) {
    yield;
    const gap = text.gaps.get(line.number);
    const strayExit = runExits(session, gap?.exits ?? []);
    const prompted = text.prompted.get(line.number);
    if (prompted?.isTop === true) session.state = withMode(session.state, []);
    const open = session.state.modeChain;
    if (!isInside(open, indented) && leavesIndentation(session, indented, gap)) indented = open;
    const position = { line, indented, previous, siblings, isOutermost: parent === undefined };
    const best = prompted === undefined ? inBestMode(session, position) : atPrompt(session, line, prompted);
    const typed = prompted === undefined ? { ...afterStrayExit(best, indented, strayExit), indented, parent } : best;
    record(session, typed);
    if (typed.prediction.kind === "refused") continue;
    session.state = session.recover?.(typed) ?? session.state;
    followLayout(session, position, typed);
    previous = typed;
    yield* typeBlock(session, line, session.state.modeChain);
  }
}

function followLayout(session: Session, { line, indented, isOutermost }: Position, { before }: TypedLine): void {
  const { unaligned } = session.text;
  if (isOutermost) session.isEven = !everyLine([line]).some(({ number }) => unaligned.has(number));
  const hasStrayLines = line.children.length > 0 && isSameMode(session.state.modeChain, before.modeChain);
  if (hasStrayLines || !isSameMode(before.modeChain, indented)) session.isEven = false;
  if (isOutermost && before.modeChain.length > 0) session.indentsBlocks = false;
}

/** Returns the last exit if it closes no block. */
function runExits(session: Session, exits: readonly string[]): string | undefined {
  let stray: string | undefined;
  for (const exit of exits) {
    const left = modeAfterExit(session.state.modeChain, exit);
    if (left !== undefined) session.state = withMode(session.state, left);
    stray = left === undefined ? exit : undefined;
  }
  return stray;
}

/** For a line that is indented in a block which is no longer open: whether the open mode takes that block's place. */
function leavesIndentation({ dialect, text, typed, state }: Session, indented: Chain, gap: Gap | undefined): boolean {
  if (gap?.hasOuterExit === true || !isInside(indented, state.modeChain)) return true;
  if (gap === undefined || gap.exits.length === 0 || !dialect.isComplete || text.looksPrinted) return false;
  return followsKnownLine(typed);
}

/** After a line without a pattern, an exit may only close that line's own mode. */
function followsKnownLine(typed: readonly TypedLine[]): boolean {
  const previous = typed.at(-1)?.prediction;
  return previous?.kind === "accepted" && previous.stated.every((line) => isKnown(chainOf(line)));
}

/** A misspelt `exit-vrf` must not move the next lines into the VRF. */
function afterStrayExit(typed: TypedLine, indented: Chain, strayExit: string | undefined): TypedLine {
  const mode = typed.before.modeChain;
  const ownExit = String(mode.at(-1)?.pattern.has.exit);
  if (strayExit === undefined || isInside(indented, mode) || !ownExit.startsWith("exit-")) return typed;
  const reason = `${JSON.stringify(strayExit)} before it does not close ${JSON.stringify(maskedText(mode))}`;
  return { ...typed, prediction: new Refused("ambiguous", reason, `write ${ownExit}`).refusal };
}

/** The prompt has the last word on the mode. */
function atPrompt(session: Session, line: Line, { isTop, isLeft }: PromptedMode): TypedLine {
  const open = session.state.modeChain;
  const modes = modesAround(open).filter((mode) => mode === open || isLeft || isKnown(open));
  const typed = firstTaker(session, line, modes) ?? attempt(session, line, open);
  const { prediction } = typed;
  const isInBlock = !isTop && !isLeft && prediction.kind !== "refused" && prediction.state.modeChain.length === 0;
  if (!isInBlock || session.typed.some(({ before }) => before.modeChain.length > 0) || open.length > 0) return typed;
  const reason = "its prompt shows a block that the text does not enter";
  return { ...typed, prediction: new Refused("ambiguous", reason, "add the command that enters it").refusal };
}

function inBestMode(session: Session, position: Position): TypedLine {
  const { line, indented } = position;
  const open = modesAround(session.state.modeChain);
  const inner = open.filter((mode) => !isInside(indented, mode) && isKnown(mode));
  const isTrusted = session.isNested && session.isEven && !session.dialect.isComplete;
  // A block without a pattern may have any line. In a known block, a device may print a line that looks global.
  const outer = isKnown(indented) && !isTrusted ? modesAround(indented).slice(1) : [];
  if (inner.length > 0 && endsBlock(session, position)) {
    const mayReturn = !isTrusted || position.previous?.line.children.length === 0;
    return afterBlock(session, position, mayReturn ? inner : [], outer);
  }
  const hasLeft = !isInside(session.state.modeChain, indented) && !isTrusted && followsKnownLine(session.typed);
  const taker = firstTaker(session, line, hasLeft ? [...open, indented] : [...inner, indented, ...outer]);
  if (taker !== undefined && !hasLeft && mayWidenScope(session, position, taker))
    return attempt(session, line, indented);
  return taker ?? unknownLine(session, position, hasOwnLines(position) ? undefined : inner[0]);
}

/**
 * An inner block, such as an address family, shares many settings with the block around it, and a dialect may know one
 * only there. A setting that is plainly indented in the inner block must not become one of the outer block.
 * The lines of a neighbor are known in both.
 */
function mayWidenScope({ dialect, text }: Session, { indented, siblings }: Position, typed: TypedLine): boolean {
  const { before, prediction } = typed;
  if (dialect.isComplete || prediction.kind !== "accepted") return false;
  if (before.modeChain.length === 0 || isInside(before.modeChain, indented)) return false;
  const isSetting = isSameMode(prediction.state.modeChain, before.modeChain);
  const isInGroup = prediction.stated.some((line) => chainOf(line).some(isGroup));
  return isSetting && !isInGroup && !siblings.some(({ number }) => text.unaligned.has(number));
}

/** The lines of the open block were indented more than this one. */
function hasOwnLines({ previous, indented }: Position): boolean {
  return previous !== undefined && previous.line.children.length > 0 && isInside(indented, previous.before.modeChain);
}

/** Whether the indentation says that the line is not in the blocks which the line before it has left open. */
function endsBlock({ dialect, text, isEven, isNested, indentsBlocks }: Session, position: Position): boolean {
  const { line, previous, indented, isOutermost } = position;
  if (previous === undefined || !isInside(indented, previous.before.modeChain)) return false;
  if (text.unaligned.has(line.number) || text.unaligned.has(previous.line.number)) return false;
  if (previous.line.children.length > 0) return isOutermost || isEven;
  // A device prints empty blocks too.
  return !dialect.isComplete && indentsBlocks && (isOutermost || isNested);
}

/** An ended block still takes a line that no other mode has. */
function afterBlock(session: Session, position: Position, ended: readonly Chain[], outer: readonly Chain[]): TypedLine {
  const { line, indented, previous } = position;
  const own = attempt(session, line, indented);
  // The device may store a line in another block than the mode, such as the default address family.
  if (isRecognised(own.prediction) && (own.prediction.kind !== "accepted" || staysInBlock(own))) return own;
  const isCertain = session.dialect.isComplete || previous?.line.children.length === 0;
  for (const mode of ended) {
    const typed = attempt(session, line, mode);
    if (isRecognised(own.prediction) ? staysInBlock(typed) : isTaken(typed) && (isCertain || isSpecific(typed)))
      return typed;
  }
  if (isRecognised(own.prediction)) return own;
  return firstTaker(session, line, [indented, ...outer]) ?? own;
}

/** The first mode that has such a command, or else the first that refuses it. */
function firstTaker(session: Session, line: Line, modes: readonly Chain[]): TypedLine | undefined {
  let refused: TypedLine | undefined;
  for (const mode of modes) {
    const typed = attempt(session, line, mode);
    if (isRecognised(typed.prediction)) return typed;
    if (typed.prediction.kind === "refused") refused ??= typed;
  }
  return refused;
}

function isTaken(typed: TypedLine): boolean {
  return typed.prediction.kind === "refused" ? isRecognised(typed.prediction) : typed.prediction.kind === "accepted";
}

/** A pattern that takes any further words may also fit a global line which the dialect lacks. */
function isSpecific({ prediction }: TypedLine): boolean {
  if (prediction.kind === "refused") return false;
  const slots = prediction.stated.flatMap(({ pattern }) => pattern.tokens);
  return slots.every((slot) => typeof slot === "string" || slot.type !== "text" || slot.accepts !== REST);
}

/** `open` is the block that the line may continue. */
function unknownLine(session: Session, { line, indented }: Position, open: Chain | undefined): TypedLine {
  const isSeparate = line.children.length > 0 || session.text.gaps.get(line.number)?.hasComment === true;
  if (open === undefined || isSeparate) return attempt(session, line, indented);
  if (session.dialect.isComplete) return attempt(session, line, open);
  const reason = `it matches no pattern, so it may or may not belong to ${JSON.stringify(maskedText(open))}`;
  const { refusal } = new Refused("ambiguous", reason, "indent it, or write exit before it");
  return { line, before: withMode(session.state, indented), prediction: refusal };
}

function attempt({ state, run }: Session, line: Line, mode: Chain): TypedLine {
  const before = withMode(state, mode);
  return { line, before, prediction: run(line, before) };
}

/** A line in a range of blocks is run in each of them. */
function record(session: Session, typed: TypedLine): void {
  const last = session.range.at(-1);
  const isInRange = session.range.length > 1 && last !== undefined && isSameMode(last, typed.before.modeChain);
  const entered: Chain[] = [];
  for (const mode of isInRange ? session.range : [undefined]) {
    const each = mode === undefined ? typed : attempt(session, typed.line, mode);
    session.typed.push(each);
    if (each.prediction.kind === "refused") return;
    session.state = each.prediction.state;
    const block = session.state.modeChain.at(-1)?.pattern;
    entered.push(...each.prediction.stated.filter(({ pattern }) => pattern === block).map(chainOf));
  }
  if (!isSameMode(session.state.modeChain, typed.before.modeChain)) session.range = entered;
}

/** A line without a pattern is recognised where the configuration has it, or has its opposite. */
export function isRecognised(prediction: Prediction): boolean {
  if (prediction.kind === "refused") return prediction.cause === "value";
  return prediction.kind === "accepted" || prediction.changes.every(({ action }) => action === "remove");
}

function staysInBlock({ before, prediction }: TypedLine): boolean {
  if (prediction.kind !== "accepted") return false;
  return prediction.stated.every((line) => isSameMode(blockOf(chainOf(line)), before.modeChain));
}

export function isKnown(chain: Chain): boolean {
  return chain.every(({ pattern }) => pattern.name !== UNMATCHED);
}

/** A block is inside itself. */
export function isInside(chain: Chain, block: Chain): boolean {
  return block.every(({ node }, at) => {
    const own = chain[at]?.node;
    return own !== undefined && (own === node || nodeKey(own) === nodeKey(node));
  });
}

export function isSameMode(one: Chain, other: Chain): boolean {
  return one.length === other.length && isInside(one, other);
}
