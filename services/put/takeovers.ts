/** A put does not break a service that it leaves out, unless its request asks for a repair. */
import { outdatedReasons } from "../inputs/outdated.ts";
import type { TakeoverTest } from "../ownership/put-statuses.ts";
import type { PutContext } from "./put-context.ts";
import { asksRepair, repairHint } from "./put-request.ts";

export function takeoverTest(
  { request, previous, nextInputs }: PutContext,
  guarded: ReadonlySet<string>,
): TakeoverTest {
  const { submission } = request;
  return ({ service, by, wasShared }) => {
    if (!guarded.has(by) || asksRepair(submission, by)) return undefined;
    // Services that share a value follow a new template or variable one by one.
    const stored = previous.get(service);
    if (wasShared && stored !== undefined && outdatedReasons(stored, nextInputs).length > 0) return undefined;
    const override = `to override it, ${repairHint(submission, by)}`;
    return `make the documents agree and put both, or remove service ${service}; ${override}`;
  };
}
