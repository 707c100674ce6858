/** Compares `tenure changes --since` with the writes that the model has seen applied. */
import type { ChangeReport } from "../../analysis/changes/change-report.ts";
import { tableFaults } from "./laws.ts";
import type { Table } from "./tables.ts";
import { type Trial, expectNone } from "./trial.ts";

/** No `clock` step sets the clock further ahead. */
const LATEST_HOURS = 3;

/** Each applied write has one row, and no other row says "applied" or "not-saved". */
export async function compareReport({ product, appliedWrites }: Trial): Promise<void> {
  // A period ends now at the latest, so a clock that was set back would hide rows.
  product.setClock(LATEST_HOURS);
  const { rows } = await product.api.get<ChangeReport>("/change-report", { since: "-365d" });
  const applied = rows.filter(({ outcome }) => outcome === "applied" || outcome === "not-saved");
  const reported = applied.flatMap(({ change, devices }) => devices.map((device) => `${change} on ${device}`));
  expectNone(tableFaults("applied rows in the change report", counts(reported), counts(appliedWrites)));
}

function counts(writes: readonly string[]): Table<number> {
  return Object.fromEntries(writes.map((write) => [write, writes.filter((each) => each === write).length]));
}
