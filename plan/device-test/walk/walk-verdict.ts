/** The report of a walk: its findings, and a profile with the repairs that the record proves. */
import { type DialectSource, dialectModule, dialectOf } from "../../../codec/cli/dialect.ts";
import type { Steps } from "../../../model/steps.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { patternProblem } from "../../device/profile/cli-rules.ts";
import { derivedProfileName } from "../report.ts";
import { type Repair, amendmentsText } from "./amendments.ts";
import { type Mismatch, judgeWalk } from "./judge-walk.ts";
import type { PrintedLine } from "./printed.ts";
import { repairsFor } from "./repairs.ts";
import type { WalkFinding, WalkPart, WalkReport } from "./walk-record.ts";

/** Each judges the whole walk again, with the next repair of every mismatch that is left. */
const ROUNDS = 4;
const SHOWN_LINES = 3;

export type WalkRecord = Pick<WalkReport, "device" | "profile" | "dialect" | "parts">;

export function* reportOfWalk({ device, profile, dialect, parts }: WalkRecord): Steps<WalkReport> {
  const mismatches = yield* judgeUnder(dialect, parts, []);
  const { repairs, left } = yield* provenRepairs(dialect, parts, mismatches);
  const findings = mismatches.map((each) => findingOf(each, !left.some(({ at }) => at === each.at)));
  const name = derivedProfileName(profile, device);
  const patterns = amendmentsText(repairs.flat()).replace(/^(?=.)/gmu, "    ");
  const yaml = `kind: device-profile\nname: ${name}\nprovider: cli\nextends: ${profile}\ndialect:\n  patterns: |\n${patterns}`;
  return {
    format: "tenure-walk/1",
    device,
    profile,
    commands: parts.reduce((sum, { steps }) => sum + steps.length, 0),
    findings: [...new Map(findings.map((each) => [each.command + each.message, each])).values()],
    ...(repairs.length > 0 && { proposal: { name, yaml } }),
    parts,
    dialect,
  };
}

function withRepairs(source: DialectSource, repairs: readonly Repair[]): DialectSource {
  if (repairs.length === 0) return source;
  return { ...source, patterns: [...(source.patterns ?? []), amendmentsText(repairs.flat())] };
}

function* judgeUnder(
  source: DialectSource,
  parts: readonly WalkPart[],
  repairs: readonly Repair[],
): Steps<readonly Mismatch[]> {
  yield;
  const text = dialectModule(withRepairs(source, repairs));
  yield;
  const schema = compileYang([{ name: "dialect", text }], { implement: "all", features: "all" });
  const dialect = schema.kind === "ok" ? dialectOf(schema.value) : undefined;
  if (schema.kind === "error" || dialect === undefined)
    throw new RangeError("the dialect of the walk does not compile");
  return yield* judgeWalk(schema.value, dialect, parts);
}

/** A repair is kept if its mismatch is gone, and no command about the same pattern is now mispredicted. */
function* provenRepairs(
  source: DialectSource,
  parts: readonly WalkPart[],
  mismatches: readonly Mismatch[],
): Steps<{ readonly repairs: readonly Repair[]; readonly left: readonly Mismatch[] }> {
  const known = new Set(mismatches.map(({ at }) => at));
  const kept: Repair[] = [];
  let open = mismatches.map((mismatch) => ({ mismatch, repairs: repairsFor(mismatch) }));
  let left: readonly Mismatch[] | undefined = mismatches;
  for (let round = 0; round < ROUNDS; round += 1) {
    const next = open.flatMap(({ mismatch, repairs }) =>
      repairs.slice(round, round + 1).map((repair) => ({ mismatch, repair })),
    );
    const trials = yield* wellFormed(source, next);
    if (trials.length === 0) continue;
    const found: readonly Mismatch[] = yield* judgeUnder(source, parts, [
      ...kept,
      ...trials.map(({ repair }) => repair),
    ]);
    const harmed = new Set(found.filter(({ at }) => !known.has(at)).map(topicOf));
    const proven = trials.filter(
      ({ mismatch }) => !found.some((each) => repeats(each, mismatch)) && !harmed.has(topicOf(mismatch)),
    );
    kept.push(...proven.map(({ repair }) => repair));
    open = open.filter(({ mismatch }) => !proven.some((each) => each.mismatch === mismatch));
    left = proven.length === trials.length ? found : undefined;
  }
  return { repairs: kept, left: left ?? (kept.length === 0 ? mismatches : yield* judgeUnder(source, parts, kept)) };
}

function* wellFormed<Trial extends { readonly repair: Repair }>(
  source: DialectSource,
  trials: readonly Trial[],
): Steps<readonly Trial[]> {
  yield;
  const repairs = trials.map(({ repair }) => repair);
  if (patternProblem(withRepairs(source, repairs)) === undefined) return trials;
  if (trials.length <= 1) return [];
  const half = Math.ceil(trials.length / 2);
  return [...(yield* wellFormed(source, trials.slice(0, half))), ...(yield* wellFormed(source, trials.slice(half)))];
}

/** A block that the device does not print even with lines in it is not explained by `%vanishes`. */
function repeats({ at, missing }: Mismatch, earlier: Mismatch): boolean {
  return (
    at === earlier.at || (earlier.kind === "default" && missing.some(({ shown }) => shown === earlier.subject?.shown))
  );
}

function topicOf({ subject, extra }: Mismatch): string {
  return ((subject ?? extra[0])?.patterns ?? []).map(({ name }) => name).join("/");
}

function findingOf(mismatch: Mismatch, isRepaired: boolean): WalkFinding {
  const { kind, step } = mismatch;
  const command = [...step.blocks, step.command].join(" > ");
  return { kind, origin: step.origin, command, message: messageOf(mismatch), isRepaired };
}

function messageOf({ kind, step, subject, missing, extra, instead, typed }: Mismatch): string {
  const answer = step.output === "" ? "" : ` (${step.output})`;
  const inBlock = ({ shown }: PrintedLine): string => {
    const block = step.blocks.map((each) => `${each} > `).join("");
    return JSON.stringify(shown.startsWith(block) ? shown.slice(block.length) : shown);
  };
  const listed = (lines: readonly PrintedLine[]): string =>
    lines.slice(0, SHOWN_LINES).map(inBlock).join(", ") +
    (lines.length > SHOWN_LINES ? ` and ${String(lines.length - SHOWN_LINES)} more` : "");
  if (kind === "refusal") return `the device refused it${answer}`;
  if (kind === "pattern") return "the profile has no pattern for it";
  if (kind === "removal") {
    const remedy =
      instead === undefined ? "no shorter or longer form removed it" : `${JSON.stringify(instead)} removed it`;
    return `${listed(subject === undefined ? [] : [subject])} stayed${answer}; ${remedy}`;
  }
  const facts = [
    ...(typed.prediction.kind === "refused" ? ["the profile refuses it, and the device accepted it"] : []),
    ...(missing.length === 0 ? [] : [`predicted and not printed: ${listed(missing)}`]),
    ...(extra.length === 0 ? [] : [`printed and not predicted: ${listed(extra)}`]),
  ];
  return facts.join("; ") + answer;
}
