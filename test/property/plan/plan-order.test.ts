/** Operations carried out one by one, as on devices without an atomic edit: no reference leads nowhere meanwhile, no node comes too early. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { isWithin } from "../../../model/path.ts";
import { findNode } from "../../../model/tree.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { type Operation, operationPath } from "../../../plan/operation.ts";
import { type OrderedOperations, orderOperations } from "../../../plan/order/order.ts";
import {
  conditionalContent,
  conditionalNet,
  conditionalSchema,
  contentInUse,
  settled,
} from "../../support/conditional-network.ts";
import { arbitraryReferenceNet, danglingReferences, referenceSchema } from "../../support/reference-network.ts";

const numRuns = Number(process.env["PLAN_RUNS"] ?? 150);

/** What goes in one edit: an operation, or all of a reported cycle. */
function edits({ operations, findings }: OrderedOperations): readonly (readonly Operation[])[] {
  const cycles = new Map(
    findings.flatMap((finding) =>
      finding.kind === "reference-cycle" ? finding.paths.map((path) => [path, finding] as const) : [],
    ),
  );
  const groups: Operation[][] = [];
  let last: unknown;
  for (const operation of operations) {
    const cycle = cycles.get(operationPath(operation));
    if (cycle !== undefined && cycle === last) groups.at(-1)?.push(operation);
    else groups.push([operation]);
    last = cycle;
  }
  return groups;
}

it("case 69: every edit leaves all references leading somewhere, and few need to hold more than one operation", async () => {
  let alone = 0;
  let together = 0;
  await fc.assert(
    fc.property(arbitraryReferenceNet, arbitraryReferenceNet, (desired, observed) => {
      const { operations } = compare(desired, observed, { defaultsMode: "explicit" });
      const ordered = orderOperations(referenceSchema, operations, { observed });
      expect(ordered.operations).toHaveLength(operations.length);
      let tree = observed;
      for (const edit of edits(ordered)) {
        tree = applyOperations(tree, edit);
        expect(danglingReferences(tree), edit.map(operationPath).join(", ")).toEqual([]);
        if (edit.length === 1) alone += 1;
        else together += edit.length;
      }
    }),
    { numRuns },
  );
  expect(together).toBeLessThan(alone / 10);
});

it("a device takes every node that has a when, and deletes none before its operation comes", async () => {
  let waited = 0;
  await fc.assert(
    fc.property(conditionalContent, contentInUse, (wanted, shown) => {
      const [desired, observed] = [conditionalNet(wanted), conditionalNet(shown)];
      const { operations } = compare(desired, observed, { defaultsMode: "explicit" });
      const ordered = orderOperations(conditionalSchema, operations, { observed });
      expect(ordered.findings).toEqual([]);
      let tree = observed;
      for (const operation of ordered.operations) {
        const path = operationPath(operation);
        const before = findNode(tree, operation.path);
        expect(before === undefined, `${operation.op} ${path}`).toBe(operation.op === "create");
        const { tree: next, deleted } = settled(applyOperations(tree, [operation]));
        expect(deleted.filter((each) => isWithin(each, new Set([path])))).toEqual([]);
        tree = next;
      }
      expect(compare(desired, tree, { defaultsMode: "explicit" }).operations).toEqual([]);
      if (ordered.operations.some((operation, index) => operation !== operations[index])) waited += 1;
    }),
    { numRuns },
  );
  expect(waited).toBeGreaterThan(0);
});
