/**
 * Single-line edits of the filters in other projects' configurations, which are not in this repository.
 * See "Filters" in docs/development/testing.md.
 */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { diceOf } from "../support/filters/dice.ts";
import { Filters } from "../support/filters/filter-lines.ts";
import { judgeEdit } from "../support/filters/judge-edit.ts";
import { lineEdit } from "../support/filters/line-edits.ts";
import { PROFILES, answersFrom } from "../support/filters/product-answer.ts";
import { runCount, testSeed } from "../support/seed.ts";

const FOLDER = process.env["TENURE_FILTER_CONFIGS"];
const EDITS_OF_A_FILE = runCount(20, 60);

const platforms = FOLDER === undefined ? [] : readdirSync(FOLDER).filter((name) => name in PROFILES);
const results = [];

/** Distinct edits. A file with few filters has fewer. */
function editsOf(dice, before) {
  const edits = new Map();
  for (let tries = 0; tries < 10 * EDITS_OF_A_FILE && edits.size < EDITS_OF_A_FILE; tries++) {
    const edit = lineEdit(dice, before);
    if (edit !== undefined) edits.set(edit.after.lines.join("\n"), edit);
  }
  return edits;
}

function describeEdit(before, { edit, filter, after }) {
  const at = before.lines.findIndex((line, index) => line !== after.lines[index]);
  return `${edit} in ${filter.kind} ${filter.name}, line ${at + 1} (${before.lines[at]} | ${after.lines[at]})`;
}

function scoreLine(title, group) {
  const share = (score) => {
    const count = group.filter((result) => result.score === score).length;
    return `${score} ${count} (${((100 * count) / group.length).toFixed(1)} %)`;
  };
  const judged = group.filter(({ isComplete }) => isComplete).length;
  return `${title}: ${group.length} edits, ${["exact", "unknown", "wrong"].map(share).join(", ")}, judged ${judged}`;
}

function commonUnknowns() {
  const shapeOf = (line) => line.replaceAll(/\S*[A-Z\d_]\S*/gu, "X");
  const shapes = results.flatMap(({ platform, unknown }) => [
    ...new Set(unknown.map((line) => `${platform}: ${shapeOf(line)}`)),
  ]);
  const counted = [...Map.groupBy(shapes, (shape) => shape).values()].sort((one, other) => other.length - one.length);
  return counted.slice(0, 25).map((group) => `unknown in ${group.length}: ${group[0]}`);
}

function report() {
  const by = (title) => [...Map.groupBy(results, title)].map(([name, group]) => scoreLine(name, group)).sort();
  const kinds = by(({ platform, kind }) => `${platform} ${kind}`);
  return [...kinds, ...by(({ platform }) => platform), scoreLine("all", results), ...commonUnknowns(), ""].join("\n");
}

async function judgeFile(platform, file) {
  const text = readFileSync(join(FOLDER, platform, file), "utf8").replaceAll("\r", "");
  const dice = diceOf(`${testSeed()} ${file}`);
  const before = new Filters(platform, text);
  const answerFor = await answersFrom(platform, text);
  const wrong = [];
  for (const [after, edit] of editsOf(dice, before)) {
    const answer = await answerFor(after);
    const { faults, isComplete } = judgeEdit(dice, before, edit, answer);
    const undecided = [...answer.filters, ...answer.routing].filter(({ verdict }) => verdict === "unknown");
    const said = undecided.length > 0 ? "unknown" : "exact";
    const unknown = undecided.flatMap((change) => change.unknown);
    results.push({ platform, kind: edit.filter.kind, score: faults.length > 0 ? "wrong" : said, isComplete, unknown });
    if (faults.length > 0) wrong.push(`${describeEdit(before, edit)}: ${faults[0]}`);
  }
  return wrong;
}

describe.skipIf(FOLDER === undefined)("edits of public filters", () => {
  afterAll(() => {
    process.stdout.write(report());
  });

  for (const platform of platforms)
    for (const file of readdirSync(join(FOLDER, platform)).sort())
      test(`${platform}/${file} gets no wrong answer`, async () => {
        expect(await judgeFile(platform, file)).toEqual([]);
      });

  test("95 % get an exact answer", () => {
    expect(results.filter(({ score }) => score === "exact").length / results.length).toBeGreaterThanOrEqual(0.95);
  });
});
