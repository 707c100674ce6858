/** Everyday slips and everyday maintenance on networks of real FRR routers, with default options. Pings and vtysh judge. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Result } from "../support/cli/edits/bench.ts";
import { type Campaign, startCampaign } from "../support/cli/edits/campaign.ts";
import { seededEdits } from "../support/cli/edits/edits.ts";
import { throughTenure, throughVtysh } from "../support/cli/edits/operators.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { runCount, testSeed } from "../support/seed.ts";

const SLICE = [
  "provider, harmful: remove the wrong customer",
  "provider, harmful: stop reflecting routes",
  "provider, correct: remove a departing customer",
  "enterprise, harmful: change the hello interval on one end",
  "enterprise, correct: change the timers on both ends",
  "enterprise, correct: drain a core router",
];
const ALL = seededEdits(testSeed());
const isLong = runCount(SLICE.length, ALL.length) === ALL.length;
const chosen = new RegExp(process.env["TENURE_EDITS"] ?? (isLong ? "" : SLICE.join("|")), "u");
const EDITS = ALL.filter(({ name }) => chosen.test(name));
const HARMFUL = EDITS.filter(({ isHarmful }) => isHarmful);
const CORRECT = EDITS.filter(({ isHarmful }) => !isHarmful);
const isTyped = process.env["TENURE_EDITS_TYPED"] !== undefined;

function summary({ outcome, seconds, outage, reason, complaints }: Result): string {
  const pings = outage > 0 ? `, pings lost for ${outage} s` : "";
  return [`${outcome} after ${seconds} s${pings}`, reason, ...complaints].filter(Boolean).join("; ");
}

describe.skipIf(lacksRouters)("edits on networks of FRR routers", { timeout: isLong ? 3_600_000 : 900_000 }, () => {
  let campaign: Campaign;
  beforeAll(() => {
    campaign = startCampaign(EDITS, isTyped ? throughVtysh : throughTenure);
  });
  afterAll(() => campaign.stop(), 600_000);

  const resultsOf = (edits) =>
    Promise.all(edits.map(async (edit) => ({ name: edit.name, ...(await campaign.results.get(edit)) })));

  if (isTyped) {
    test.for(EDITS)("$name has the right label", async (edit, { annotate }) => {
      const result = await campaign.results.get(edit);
      await annotate(summary(result));
      expect(result.reached.toSorted(), result.reason).toEqual(Object.keys(edit.lines).toSorted());
      expect(result.complaints.length > 0, summary(result)).toBe(edit.isHarmful);
    });
    return;
  }

  test.for(EDITS)("$name leaves a working network", async (edit, { annotate }) => {
    const result = await campaign.results.get(edit);
    await annotate(summary(result));
    const ends = ["refused", "stopped", "undone", ...(edit.isHarmful ? [] : ["applied"])];
    expect(ends, `${summary(result)}\n${result.output}`).toContain(result.outcome);
    expect(result.complaints, result.output).toEqual([]);
  });

  test("three in five harmful edits reach no router, and at most one correct edit is not applied", async () => {
    const [harmful, correct] = [await resultsOf(HARMFUL), await resultsOf(CORRECT)];
    const unsent = harmful.filter(({ outcome, reached }) => outcome !== "error" && reached.length === 0);
    const hindered = correct.filter(({ outcome }) => outcome !== "applied");
    const missed = harmful.filter(({ outcome }) => outcome === "applied");
    const rows = [...harmful, ...correct].map((each) => `${each.name.padEnd(80)} ${summary(each).slice(0, 160)}`);
    console.log(
      [
        ...rows.toSorted(),
        `${unsent.length} of ${harmful.length} harmful edits reached no router, and ${missed.length} were applied.`,
        `${hindered.length} of ${correct.length} correct edits were not applied.`,
      ].join("\n"),
    );
    // The share says nothing about edits that somebody has picked.
    if (process.env["TENURE_EDITS"] === undefined)
      expect.soft(5 * unsent.length).toBeGreaterThanOrEqual(3 * harmful.length);
    expect(hindered.length, hindered.map(({ name }) => name).join("\n")).toBeLessThanOrEqual(1);
  });
});
