import * as fc from "fast-check";
import { expect, test } from "vitest";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { withImplicitAppends } from "../../../plan/render/implicit-appends.ts";
import { content, net, operationsFor } from "./plan-model.ts";

const rules = (names: readonly string[]) => ({ rule: names.map((name) => ({ name })) });
const names = fc.shuffledSubarray([..."abcdef"], { minLength: 1 });

test("the new entries at the end of a list have no position, also beside moves", async () => {
  await fc.assert(
    fc.property(names, names, (before, after) => {
      const observed = net(rules(before));
      const sent = withImplicitAppends(observed, operationsFor(rules(after), rules(before)));
      expect(content(applyOperations(observed, sent))).toEqual(rules(after));
      const lastOld = after.findLastIndex((name) => before.includes(name));
      const appended = sent.filter((each) => each.op === "create" && each.insert === undefined);
      expect(appended.length).toBeGreaterThanOrEqual(after.length - 1 - lastOld);
    }),
  );
});
