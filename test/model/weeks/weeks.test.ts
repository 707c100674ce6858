/** Random weeks of calendars, carried approvals, late devices and procedures. See "Model-based test" in docs/development/testing.md. */
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { checkOnce } from "../check-once.ts";
import { runCount, testSeed } from "../../support/seed.ts";
import { Product } from "../product.ts";
import { PROCEDURE_SITUATIONS } from "./procedures/situations.ts";
import { PROCEDURE_THEMES } from "./procedures/themes.ts";
import { ProcedureWeek } from "./procedures/week.ts";
import { FIRST_NODES, SERVICES } from "./reference.ts";
import { SITUATIONS } from "./situations.ts";
import type { Windows } from "./steps.ts";
import { type Theme, WEEK_THEMES, type WeekPlan } from "./themes.ts";
import { Week } from "./week.ts";

const SEED = testSeed();
const SHRINKS = process.env["TENURE_MODEL_SHRINK"] !== "0";

interface Runner<Step> {
  readonly transcript: readonly string[];
  readonly situations: ReadonlySet<string>;
  run(steps: readonly Step[]): Promise<void>;
}

let product: Product;

beforeAll(async () => {
  product = await Product.start({ running: FIRST_NODES, instances: Object.values(SERVICES) });
});

afterAll(() => product.stop());

testWeeks("week", WEEK_THEMES, Week, Object.keys(SITUATIONS));
testWeeks("procedure week", PROCEDURE_THEMES, ProcedureWeek, Object.keys(PROCEDURE_SITUATIONS));

function testWeeks<Step>(
  kind: string,
  themes: readonly Theme<Step>[],
  KindOfWeek: new (product: Product, windows: Windows) => Runner<Step>,
  situations: readonly string[],
): void {
  // A short run has one week of each theme but the last, whose opening is random.
  const count = Number(process.env["TENURE_MODEL_WEEKS"] ?? runCount(themes.length - 1, 600));
  /** The situations of each week that has passed. */
  const reached = new Map<string, ReadonlySet<string>>();

  async function runWeek(title: string, { windows, steps }: WeekPlan<Step>): Promise<void> {
    const week = new KindOfWeek(product, windows);
    await week.run(steps).catch((error: Error) => {
      throw new Error(`${week.transcript.join("\n")}\n\n${error.message}`, { cause: error });
    });
    reached.set(title, week.situations);
  }

  for (let number = 0; number < count; number += 1) {
    const index = number % themes.length;
    const round = Math.floor(number / themes.length);
    const { name, weeks } = themes[index]!;
    const title = `random ${kind}: ${name} ${round}`;
    test(title, { timeout: 0 }, async () => {
      const seed = SEED * themes.length + index;
      const result = await checkOnce(
        fc.property(weeks(round), (plan) => runWeek(title, plan)),
        { seed, round, shrinks: SHRINKS },
      );
      if (!result.failed) return;
      reached.delete(title);
      const again = `TENURE_MODEL_WEEKS=${count} npm test -- test/model/weeks --seed ${SEED} -t '${title}$'`;
      throw new Error(
        `Shrunk ${result.numShrinks} times. To repeat: ${again}\n\n${(result.errorInstance as Error).message}`,
      );
    });
  }

  test(`the ${kind}s reach every situation`, async ({ annotate }) => {
    const countOf = (name: string): number => [...reached.values()].filter((each) => each.has(name)).length;
    await annotate(situations.map((name) => `${countOf(name)} of ${reached.size}: ${name}`).join("\n"));
    expect(situations.filter((name) => countOf(name) === 0)).toEqual([]);
  });
}
