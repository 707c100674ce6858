import { type Result, failure, ok } from "../../model/diagnostic.ts";
import { listPath } from "../../model/path.ts";
import { type NodePlace, type YieldBase, bareYield } from "../compile/node-yields.ts";
import { ruleProblem } from "../compile/rule-problem.ts";
import type { Yield } from "../compile/yield.ts";

/** What `exclusive` says for a line: the list of its entry has no entries of others. */
export function claimedList(entry: Omit<NodePlace, "position"> | undefined, base: YieldBase): Result<readonly Yield[]> {
  if (entry !== undefined)
    return ok([{ ...bareYield({ ...entry, path: listPath(entry.path) }, base), absent: true, exclusive: {} }]);
  const message = "exclusive needs lines that are entries of a list";
  return failure([ruleProblem("rule-exclusive", message, base.writer, "this line in a rule of its own")]);
}
