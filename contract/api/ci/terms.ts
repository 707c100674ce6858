/** The terms of a pull request: its window, and the options of a change under their names in the API. */
import { z } from "zod";
import { changeOptionsShape } from "../changes/requests.ts";
import type { Output } from "../schema.ts";

const time = z.string("expected a time such as 2030-01-31T22:00+01:00").max(100);

const window = z.strictObject({
  from: time,
  until: time,
  zone: z.string().max(100).optional().describe("An IANA time zone, for times without an offset."),
});

/** As on the command line, these two become checks. */
const stateShape = {
  witness: z.array(z.string().min(1).max(200)).min(1).max(20).optional(),
  reportState: z.boolean().optional(),
};

export const statedTerms = z
  .strictObject({ window: window.optional(), ...changeOptionsShape, ...stateShape })
  .omit({ at: true, until: true, mode: true, title: true, comment: true, includeDrift: true, nextCredentials: true });
export type StatedTerms = Output<typeof statedTerms>;

export const termName = statedTerms.keyof();
export type TermName = Output<typeof termName>;

/** None of them lifts a safeguard. A new option is refused until it is listed here or in the repository's `terms`. */
export const DEFAULT_TERMS: readonly TermName[] = [
  "window",
  "policy",
  "rollout",
  "checks",
  "expectLoss",
  "expectGain",
  "witness",
  "reportState",
];
