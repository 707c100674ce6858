/** What an import makes of the desired configuration. It replaces no node in which a drift check finds no difference. */
import { type InstancePath, formatInstancePath, isWithin, listPath } from "../../model/path.ts";
import { type Children, type DataTree, findNode, hasChildren } from "../../model/tree.ts";
import { activeCases, isSet, replacingChoice } from "../compare/set-content.ts";
import type { Finding } from "../finding.ts";
import { operationPath } from "../operation.ts";
import { schemaAlong } from "../schema-along.ts";
import { type DesiredComparison, type DesiredOptions, compareDesired, whenRulesOf } from "./compare-desired.ts";
import { withStoredNodes } from "./scope/desired-scope.ts";
import { withoutReserved } from "./without-nodes.ts";

export interface ImportInput {
  /** The desired configuration. */
  readonly stored: DataTree;
  /** Its managed part, with secrets as fingerprints. */
  readonly goal: DataTree;
  /** The running configuration. */
  readonly shown: DataTree;
  /** The running configuration, with the stored secrets and unmanaged nodes that remain. */
  readonly taken: DataTree;
  /** The modules or the model family changed, or a desired node is deactivated: `stored` cannot remain as a whole. */
  readonly isOutdated: boolean;
  readonly options: DesiredOptions;
}

/** `stored` itself if the device is in sync, unless the import brings a secret or opaque content in a form that can be compared. */
export function importedTree(input: ImportInput): DataTree {
  const { stored, goal, shown, taken, options } = input;
  const comparison = compareDesired(goal, shown, options);
  const isOpaque = comparison.findings.some(
    (each) => each.kind === "unverifiable" && each.reason === "opaque-encoding",
  );
  if (comparison.inSync && !input.isOutdated && !isOpaque) {
    const known = fingerprints(stored.roots);
    if ([...fingerprints(taken.roots)].every((each) => known.has(each))) return stored;
  }
  return withWaitingNodes(withEqualValues(input, comparison), input, waitingPaths(comparison.findings));
}

/** Keeps the stored form of a value that the device spells differently, or has in effect as a default. */
function withEqualValues({ goal, taken, options }: ImportInput, { operations, findings }: DesiredComparison): DataTree {
  const differing = new Set([
    ...operations.filter(({ op }) => op !== "move").map(operationPath),
    ...findings.flatMap((each) => (each.kind === "when-false" || each.kind === "unverifiable" ? [each.path] : [])),
  ]);
  return withStoredNodes(taken, withoutReserved(goal, options.device.quirks), (node, other, path) => {
    if ((node.kind !== "leaf" && node.kind !== "leaf-list-entry") || node.value.kind !== "plain") return false;
    if (other !== undefined && "value" in other && other.value.kind !== "plain") return false;
    const whole = listPath(path);
    return isSet(node) && !isWithin(formatInstancePath(path), differing) && !differing.has(formatInstancePath(whole));
  });
}

/** Keeps the nodes that the device lacks because their `when` is false, if it is still false after the import. */
function withWaitingNodes(
  tree: DataTree,
  { stored, shown, options }: ImportInput,
  waiting: ReadonlySet<string>,
): DataTree {
  if (waiting.size === 0) return tree;
  const restored = (paths: ReadonlySet<string>): DataTree =>
    withStoredNodes(
      tree,
      stored,
      (_node, other, path) => other === undefined && paths.has(formatInstancePath(path)) && !hasOtherCase(tree, path),
    );
  return restored(waitingPaths(whenRulesOf(shown, options).possible(restored(waiting)).findings));
}

/** Whether the tree selects another case of a choice that the node or one of its ancestors is in. */
function hasOtherCase(tree: DataTree, path: InstancePath): boolean {
  return schemaAlong(tree.schema, path).some((schema, depth) => {
    const parent = findNode(tree, path.slice(0, depth));
    const siblings =
      depth === 0 ? tree.roots : parent !== undefined && hasChildren(parent) ? parent.children : undefined;
    return siblings !== undefined && replacingChoice(schema, activeCases(siblings)) !== undefined;
  });
}

function waitingPaths(findings: readonly Finding[]): ReadonlySet<string> {
  return new Set(findings.flatMap((each) => (each.kind === "when-false" ? [each.path] : [])));
}

function fingerprints(children: Children, into = new Set<string>()): ReadonlySet<string> {
  for (const node of children.values()) {
    if (hasChildren(node)) fingerprints(node.children, into);
    else if (node.kind !== "anydata" && node.value.kind === "sealed") into.add(node.value.hmac);
  }
  return into;
}
