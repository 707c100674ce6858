/**
 * When a new pattern makes a list ordered, desired state does not know the order of its entries, and sorts them.
 * That guess must be neither drift nor enforced, so until the next import they take the order of the device.
 */
import { type InstancePath, segmentKey } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import { type Children, type DataTree, childrenAt, childrenOf, hasChildren } from "../../model/tree.ts";
import type { Finding } from "../finding.ts";
import type { GuessedOrder } from "./device-memory.ts";

const NOT_COMPARED = "the order of these lines is not compared or changed until the next tenure import";

export function withShownOrders(
  goal: DataTree,
  shown: DataTree,
  guesses: readonly GuessedOrder[],
): { readonly tree: DataTree; readonly findings: readonly Finding[] } {
  let tree = goal;
  const findings: Finding[] = [];
  for (const { path, order } of guesses) {
    const parsed = parseInstancePath(goal.schema, path);
    if (parsed.kind === "error") continue;
    const parent = parsed.value.path.slice(0, -1);
    const desired = childrenAt(tree, parent);
    const running = childrenAt(shown, parent);
    const shared = new Set(order.filter((key) => desired.has(key) && running.has(key)));
    const keysIn = (children: Children): string[] => [...children.keys()].filter((key) => shared.has(key));
    const isAsGuessed = (children: Children): boolean => keysIn(children).join("\n") === [...shared].join("\n");
    if (!isAsGuessed(desired) || isAsGuessed(running)) continue;
    const next = keysIn(running);
    const nodes = [...desired].flatMap(([key, node]) =>
      shared.has(key) ? (desired.get(next.shift() ?? "") ?? []) : node,
    );
    tree = { ...tree, roots: withChildren(tree.roots, parent, childrenOf(nodes)) };
    findings.push({ kind: "read-warning", code: "order-unknown", path, message: NOT_COMPARED, count: 1 });
  }
  return { tree, findings };
}

function withChildren(top: Children, [first, ...rest]: InstancePath, children: Children): Children {
  if (first === undefined) return children;
  const node = top.get(segmentKey(first));
  if (node === undefined || !hasChildren(node)) return top;
  return new Map(top).set(segmentKey(first), { ...node, children: withChildren(node.children, rest, children) });
}
