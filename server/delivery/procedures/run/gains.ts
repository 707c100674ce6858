/** The rows of state that a procedure of format version 15 or 16 has recorded as gained, for the checks of its revert. */
import type { DeviceGains, RequestedRound } from "../../../../contract/procedure.ts";
import { type RowName, isSameRow } from "../../../../plan/state/tables.ts";
import type { Gain } from "./progress.ts";

/** The round as its revert checks it. */
export function withGains(requested: RequestedRound, round: number, gains: readonly Gain[]): RequestedRound {
  const own = gains.filter((gain) => gain.round === round);
  const gained = own.flatMap((gain): DeviceGains | [] =>
    "rows" in gain ? { device: gain.device, rows: gain.rows } : [],
  );
  const keys = own.flatMap((gain) => ("keys" in gain ? gain.keys : []));
  return { ...excepting(requested, keys), gained };
}

function excepting(requested: RequestedRound, keys: readonly string[]): RequestedRound {
  if (keys.length === 0) return requested;
  const steps = requested.steps.map((step) =>
    step.kind === "check" ? { ...step, except: [...new Set([...(step.except ?? []), ...keys])] } : step,
  );
  return { ...requested, steps };
}

/** Several checks of a round may have found the same row. */
export function gainsOfDevice(gained: readonly DeviceGains[], id: string): readonly RowName[] {
  const rows = gained.flatMap(({ device, rows }) => (device === id ? rows : []));
  return rows.filter((row, at) => rows.findIndex((other) => isSameRow(row, other)) === at);
}
