/** A `check` step as it is reviewed and approved. */
import { countsOnlyMark } from "../../../../analysis/health/plan-state.ts";
import type { RequestedRound, RequestedStep } from "../../../../contract/procedure.ts";
import type { CheckStep } from "../../../../plan/documents/procedure-terms.ts";
import { compareNames } from "../../../../plan/review/device-ranges.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { gainsOfDevice } from "../run/gains.ts";

type RequestedCheck = Extract<RequestedStep, { readonly kind: "check" }>;

interface RoundDevices {
  /** Those that its steps write to. */
  readonly changed: readonly string[];
  /** These, or all that an inherited baseline has. */
  readonly compared: readonly string[];
}

/** It compares the devices and the witnesses of the whole round. */
export async function checkTerms(
  context: ServerContext,
  step: RequestedCheck,
  round: RequestedRound,
  { compared, changed }: RoundDevices,
): Promise<CheckStep> {
  const { kind, label, delaySeconds, settleSeconds, except, prefixes, tolerance, original } = step;
  const checks = round.steps.filter((each) => each.kind === "check");
  const own = new Set([...changed, ...step.witnesses]);
  const witnesses = checks.flatMap((each) => each.witnesses);
  const ids = new Set([...compared, ...witnesses]);
  const records = await Promise.all([...ids].map((id) => context.device(id)));
  const devices = records
    .sort((a, b) => compareNames(a.name, b.name))
    .map((record) => {
      const exceptions = own.has(record.id) ? [] : exceptionsFor(record.id, checks);
      const gained = original === undefined ? gainsOfDevice(round.gained ?? [], record.id) : [];
      return {
        device: record.id,
        name: record.name,
        ...countsOnlyMark(context.profileOf(record)),
        ...(exceptions.length > 0 && { except: exceptions }),
        ...(gained.length > 0 && { gained }),
      };
    });
  return {
    kind,
    label,
    devices,
    delaySeconds,
    settleSeconds,
    ...(except && { except }),
    ...(prefixes && { prefixes }),
    ...(tolerance !== undefined && { tolerance }),
    ...(original && { isOfRevert: true }),
  };
}

/** A witness keeps the exceptions of the checks that name it. */
function exceptionsFor(witness: string, checks: readonly RequestedCheck[]): readonly string[] {
  const naming = checks.filter(({ witnesses }) => witnesses.includes(witness));
  return [...new Set(naming.flatMap(({ except = [] }) => except))];
}
