/** The procedures of a week as API requests. */
import { pathOf } from "../../notation.ts";
import { openingOf } from "../requests.ts";
import { LEAF, type Procedure } from "./reference.ts";
import type { Pause, ProcedureStep } from "./steps.ts";

const PAUSES = { confirm: { confirm: "Replace the optic" }, wait: { wait: "90m" } };

export const timeOf = (minutes: number): string => new Date(Date.parse(openingOf(0)) + minutes * 60_000).toISOString();

/** The body of `POST /v1/procedures`. The devices have no operational state to check. */
export function procedureRequest(step: ProcedureStep, values: Procedure["values"]): object {
  const { devices, isEach, pauses, onFailure, revertHours } = step;
  // Only e1 and e2 are changed together.
  const selector = devices.length > 1 ? "e*" : devices[0];
  const set = (name: keyof typeof LEAF): object => ({
    name,
    set: { device: isEach ? undefined : selector, path: pathOf(`${devices[0]} ${LEAF[name]}`), value: values[name] },
  });
  const pause = (kind: Pause | undefined): object[] => (kind === undefined ? [] : [PAUSES[kind]]);
  const document = {
    kind: "procedure",
    name: "work",
    ...(isEach && { each: devices, checkEach: false }),
    onFailure,
    revertWithin: `${revertHours}h`,
    steps: [
      set("drain"),
      ...pause(pauses.drain),
      set("change"),
      ...pause(pauses.change),
      { revert: "drain" },
      ...pause(pauses.undrain),
    ],
  };
  return { file: { name: "work.yaml", text: JSON.stringify(document) }, files: [] };
}
