/** What a plan's dialect did not read was unknown to the plan. A difference there is no change of the device. */
import { dialectOf } from "../../../../codec/cli/dialect.ts";
import { extraLines } from "../../../../codec/cli/extra-reads.ts";
import { formatInstancePath, listPath, segmentKey } from "../../../../model/path.ts";
import type { DataTree } from "../../../../model/tree.ts";
import type { Operation } from "../../../../plan/operation.ts";
import type { SectionBase } from "../../../inventory/transactions/section-base.ts";

/** Returns a test for the operations that lead from `live` back to the plan's read. */
export function isUnreadBy({ unread, schema }: SectionBase, live: DataTree): (operation: Operation) => boolean {
  const dialect = dialectOf(schema);
  if (unread === undefined || dialect === undefined) return () => false;
  const reads = dialect.reads.filter(({ name }) => unread.reads.includes(name));
  const lines = extraLines({ root: dialect.root, reads }, live);
  return ({ op, path }) => {
    if (op === "move") return unread.orders.includes(formatInstancePath(listPath(path)));
    const [top] = path;
    return op === "delete" && top !== undefined && lines.has(segmentKey(top));
  };
}
