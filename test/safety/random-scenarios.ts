/** Combinations of faults that nobody wrote down. */
import * as fc from "fast-check";
import type { FaultAction } from "../../simulator/faults/faults.ts";
import { type Cell, allCells, fault } from "../faults/cell.ts";
import { MTU, contactXml } from "../faults/changes.ts";
import { OUT_OF_BAND } from "../faults/invariants.ts";

const ERROR = { tag: "operation-failed", message: "injected failure" } as const;
const WHEN = ["before", "after"] as const;

const AT_ANY_REQUEST: readonly FaultAction[] = [
  ...WHEN.map((when) => ({ kind: "drop-session", when }) as const),
  { kind: "lose-reply" },
  { kind: "delay", milliseconds: 3000 },
  { kind: "fail", ...ERROR },
];
const AT_A_CHANGE: readonly FaultAction[] = [
  ...AT_ANY_REQUEST,
  ...WHEN.flatMap((when) => [{ kind: "reboot", when } as const, { kind: "fire-timer", when } as const]),
  { kind: "store-and-fail", ...ERROR },
];
const AT_A_WRITE: readonly FaultAction[] = [
  ...AT_A_CHANGE,
  { kind: "ignore" },
  { kind: "store-and-fail", ...ERROR, except: MTU },
  { kind: "rewrite", path: "/lab:link/description", value: "other" },
  { kind: "edit", when: "after", datastore: "running", config: contactXml(OUT_OF_BAND) },
];

function at(operations: readonly string[], actions: readonly FaultAction[], latest: number) {
  return fc.record({
    operation: fc.constantFrom(...operations),
    action: fc.constantFrom(...actions),
    occurrence: fc.integer({ min: 1, max: latest }),
  });
}

const anyFault = fc.oneof(
  at(["write"], AT_A_WRITE, 2),
  at(["confirm", "cancel", "save"], AT_A_CHANGE, 1),
  at(["read"], AT_ANY_REQUEST, 9),
);

/** The seed of the run selects them. */
export async function randomCells(count: number): Promise<Cell[]> {
  const plain = allCells([{ name: "" }, { name: "the neighbour fails, ", aborts: true }]);
  const combinations = fc.tuple(fc.constantFrom(...plain), fc.array(anyFault, { minLength: 2, maxLength: 4 }));
  return (await fc.sample(fc.noBias(combinations), count)).map(([cell, picks]) => {
    const faults = picks.map(({ operation, action, occurrence }, index) =>
      fault(operation, action, { id: String(index), occurrence }),
    );
    const words = picks.map(({ operation, action, occurrence }) => {
      const variant = "when" in action ? ` ${action.when}` : "except" in action ? " half" : "";
      return `${action.kind}${variant} ${operation} ${occurrence}`;
    });
    const name = cell.scenario.name + words.join(", ");
    return { ...cell, scenario: { ...cell.scenario, name, faults, invariantsOnly: true } };
  });
}
