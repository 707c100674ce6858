/**
 * Conditions on nodes (`when`) in a plan. A device deletes by itself what a plan makes false conditions of, and takes no node with a false one
 * (RFC 7950, 8.2 and 8.3.1). So the first has to be shown, and the second not to be sent: it would be refused with all else that the plan brings.
 *
 * Some modules have conditions that no device minds. One that a device breaks already, and one that the validation policy lets pass, are none here.
 */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import { type DataNode, type DataTree, findNode } from "../../model/tree.ts";
import { namesIn } from "../../model/validation/expression-names.ts";
import { type ValidationPolicy, applyValidationPolicy } from "../../model/validation/policy.ts";
import { type RefusedNode, settleRefused } from "../../model/validation/refused-nodes.ts";
import { applyOperations } from "./apply-operations.ts";
import type { Finding } from "../finding.ts";
import { nodeToJson } from "../documents/node-json.ts";
import { type ImpliedDelete, type Operation, impliedDeletes, withImplied } from "../operation.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { isSet, setSubtree } from "./set-content.ts";
import { appendTo } from "../../model/grouped.ts";

export class WhenRules {
  readonly #observed: DataTree;
  readonly #policy: ValidationPolicy | undefined;
  #ignored: ReadonlySet<DataSchemaNode> | undefined;

  /** Needs the whole configuration of a device. */
  constructor(observed: DataTree, policy: ValidationPolicy | undefined) {
    this.#observed = observed;
    this.#policy = policy;
  }

  /**
   * What of a desired tree the device can have: a node with a false condition is as the device shows it, or not there. Each such node that is
   * not on the device as desired is a finding.
   */
  possible(desired: DataTree): { readonly tree: DataTree; readonly findings: readonly Finding[] } {
    const findings: Finding[] = [];
    const tree = this.#settle(desired, (refused) => {
      const { path, node, when } = refused;
      const shown = findNode(this.#observed, path);
      if (node === shown || !this.#isMinded(refused)) return node;
      if (shown === undefined || !isSameContent(node, shown))
        findings.push({ kind: "when-false", path: formatInstancePath(path), when: when.expression.text });
      return shown;
    });
    return { tree, findings };
  }

  /**
   * The operations with what the device deletes by itself when it has carried them out, each at the operation that its condition looks at. Needs
   * operations that fit the device.
   */
  withDeletes(operations: readonly Operation[]): readonly Operation[] {
    const refused = this.#deletedBy(operations);
    if (refused.length === 0) return operations;
    const nearest = new NearestOperation();
    for (const [index, { path }] of operations.entries()) nearest.add(path, index);
    const implied = new Map<number, ImpliedDelete[]>();
    for (const { path, node, when } of refused) {
      const cause = nearest.find(path, namesIn(when.expression) ?? "any") ?? 0;
      // What depends on this node goes because of the same operation.
      nearest.add(path, cause);
      appendTo(implied, cause, { path, before: setSubtree(node) });
    }
    return operations.map((operation, index) => {
      const gone = implied.get(index);
      return gone === undefined ? operation : withImplied(operation, [...impliedDeletes(operation), ...gone]);
    });
  }

  #deletedBy(operations: readonly Operation[]): readonly RefusedNode[] {
    const written = new PathIndex<Operation>();
    for (const operation of operations) if (operation.op !== "delete") written.add(operation.path, operation);
    const isWritten = (path: InstancePath): boolean =>
      written.below(path).length > 0 ||
      written.atOrAbove(path).some((each) => each.op !== "move" || each.path.length === path.length);
    const deleted: RefusedNode[] = [];
    this.#settle(applyOperations(this.#observed, operations), (refused) => {
      if (isWritten(refused.path) || !this.#isMinded(refused)) return refused.node;
      if (isSet(refused.node)) deleted.push(refused);
      return undefined;
    });
    return deleted;
  }

  #settle(tree: DataTree, decide: (refused: RefusedNode) => DataNode | undefined): DataTree {
    return settleRefused(tree, decide, this.#observed);
  }

  #isMinded(refused: RefusedNode): boolean {
    if (this.#ignored === undefined) {
      const ignored = new Set<DataSchemaNode>();
      this.#settle(this.#observed, ({ node }) => {
        ignored.add(node.schema);
        return node;
      });
      this.#ignored = ignored;
    }
    return !this.#ignored.has(refused.node.schema) && isEnforced(refused, this.#policy);
  }
}

/** The outermost nodes of a configuration whose `when` is false, by path, apart from those that the policy lets pass. */
export function falseConditions(
  tree: DataTree,
  policy: ValidationPolicy | undefined,
  similar?: DataTree,
): ReadonlyMap<string, RefusedNode> {
  const found = new Map<string, RefusedNode>();
  const decide = (refused: RefusedNode): DataNode | undefined => {
    if (!isEnforced(refused, policy)) return refused.node;
    found.set(formatInstancePath(refused.path), refused);
    return undefined;
  };
  settleRefused(tree, decide, similar);
  return found;
}

function isEnforced({ path, node }: RefusedNode, policy: ValidationPolicy | undefined): boolean {
  if (policy === undefined) return true;
  const { schemaPath, module } = node.schema;
  const finding = {
    code: "when-false",
    severity: "warning",
    message: "",
    places: [],
    path: formatInstancePath(path),
    schemaPath,
    module,
  } as const;
  return applyValidationPolicy(policy, [finding]).findings.length > 0;
}

function isSameContent(a: DataNode, b: DataNode): boolean {
  const textOf = (node: DataNode): string => (isSet(node) ? JSON.stringify(nodeToJson(setSubtree(node))) : "");
  return textOf(a) === textOf(b);
}

/** Tells which of some operations a condition on a node most likely looks at: the nearest one about a node that the condition names. */
class NearestOperation {
  /** By the path that both stand below, and a name; the empty name stands for all. */
  readonly #first = new Map<string, number>();

  add(path: InstancePath, operation: number): void {
    const name = path.at(-1)?.name ?? "";
    for (const around of above(path)) {
      for (const key of [`${around} ${name}`, `${around} `]) if (!this.#first.has(key)) this.#first.set(key, operation);
    }
  }

  /** Undefined where there is no operation at all. `any`: the condition may look at nodes of every name. */
  find(path: InstancePath, names: ReadonlySet<string> | "any"): number | undefined {
    for (const wanted of names === "any" ? [[""]] : [[...names], [""]]) {
      for (const around of above(path)) {
        const found = wanted.flatMap((name) => this.#first.get(`${around} ${name}`) ?? []);
        if (found.length > 0) return Math.min(...found);
      }
    }
    return undefined;
  }
}

/** Texts of the paths above one, nearest first. */
function above(path: InstancePath): readonly string[] {
  return path.map((_segment, depth) => formatInstancePath(path.slice(0, depth))).reverse();
}
