import { childElements, type XmlElement } from "../../codec/xml/xml-element.ts";
import { parseXml } from "../../codec/xml/read-xml.ts";
import { describeXmlError } from "../../codec/xml/xml-result.ts";
import { parseCanonicalPath, parseValue } from "../../model/values/canonical-value.ts";
import { type PathSegment, formatInstancePath, isAncestorPath, segmentKey } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { type Children, type DataTree, findNode, hasChildren, pathText } from "../../model/tree.ts";
import type { PlainValue } from "../../model/value.ts";
import { applyEdit } from "../datastore/apply-edit.ts";
import type { EditNode } from "../datastore/edit.ts";
import { type RpcError, applicationError } from "../rpc-error.ts";
import { type Fault, actionsOf } from "./faults.ts";
import { readEdit } from "../protocols/netconf/read-edit.ts";
import { shownByHabits } from "./write-habits.ts";

export type ReadConfig =
  | { readonly kind: "ok"; readonly config: readonly XmlElement[] }
  | { readonly kind: "error"; readonly message: string };

/** Reads XML text as the children of a `<config>` element: an `<rpc-reply>`, `<config>` or `<data>` element, or data elements one after the other. */
export function readConfigText(text: string): ReadConfig {
  const wrapped = parseXml(`<config>${text.replace(/^\s*<\?xml[^>]*\?>/u, "")}</config>`);
  if (wrapped.kind === "failed") return { kind: "error", message: describeXmlError(wrapped.error) };
  return { kind: "ok", config: unwrapped(unwrapped(childElements(wrapped.value), ["rpc-reply"]), ["config", "data"]) };
}

function unwrapped(elements: readonly XmlElement[], wrappers: readonly string[]): readonly XmlElement[] {
  const [only, second] = elements;
  return only !== undefined && second === undefined && wrappers.includes(only.name) ? childElements(only) : elements;
}

/** What is wrong with a fault for a device of that schema; undefined when it can be installed. */
export function faultProblem(schema: Schema, fault: Fault): string | undefined {
  if (fault.while !== undefined && parseCanonicalPath(schema, fault.while.path).kind === "error") {
    return `fault ${fault.id}: ${fault.while.path} is not a path of this device`;
  }
  if (fault.operation === "login" && !["fail", "drop-session"].includes(fault.action.kind)) {
    return `fault ${fault.id}: a login takes only the actions fail and drop-session`;
  }
  return actionProblem(schema, fault);
}

function actionProblem(schema: Schema, { id, action }: Fault): string | undefined {
  switch (action.kind) {
    case "rewrite":
      return rewriteOf(schema, action.path, action.value) === undefined
        ? `fault ${id}: ${action.path} is not a leaf, or the value is invalid`
        : undefined;
    case "vary":
      return rewriteOf(schema, action.path, variedText(0)) === undefined
        ? `fault ${id}: ${action.path} is not a string leaf`
        : undefined;
    case "refuse-edit":
    case "hide":
    case "lose":
      return pathProblem(schema, id, action.path);
    case "store-and-fail":
      return action.except === undefined ? undefined : pathProblem(schema, id, action.except);
    case "misplace":
      return pathProblem(schema, id, action.path) ?? pathProblem(schema, id, action.to);
    case "edit":
    case "add": {
      const read = readConfigText(action.config);
      if (read.kind === "error") return `fault ${id}: ${read.message}`;
      const [error] = readEdit(schema, read.config, "merge").errors;
      return error === undefined ? undefined : `fault ${id}: ${error.message}`;
    }
    default:
      return undefined;
  }
}

function pathProblem(schema: Schema, id: string, path: string): string | undefined {
  const resolved = parseCanonicalPath(schema, path);
  return resolved.kind === "ok" ? undefined : `fault ${id}: ${resolved.diagnostics[0]?.message ?? "no path"}`;
}

/** Whether the fault's `while` is true of running. */
export function conditionHolds({ while: condition }: Fault, running: DataTree): boolean {
  if (condition === undefined) return true;
  const resolved = parseCanonicalPath(running.schema, condition.path);
  const node = resolved.kind === "ok" ? findNode(running, resolved.value.path) : undefined;
  if (node === undefined) return condition.value === null;
  return condition.value === undefined || (node.kind === "leaf" && pathText(node.value) === condition.value);
}

/** The errors of the `refuse-edit` faults that these `effectiveEdits` trigger. */
export function refusedEdits(
  schema: Schema,
  edits: readonly EditNode[],
  faults: readonly Fault[],
): readonly RpcError[] {
  return actionsOf(faults, "refuse-edit").flatMap((action) => {
    const resolved = parseCanonicalPath(schema, action.path);
    if (resolved.kind === "error") return [];
    const { path } = resolved.value;
    const touched = edits.some(
      (edit) => formatInstancePath(edit.path) === formatInstancePath(path) || isAncestorPath(path, edit.path),
    );
    return touched ? [applicationError(action.tag, action.message, { path })] : [];
  });
}

/** A configuration on its way to running, as the device's own ideas change it. Needs faults without a `faultProblem`. */
export function finishByFaults(tree: DataTree, faults: readonly Fault[]): DataTree {
  let next = actionsOf(faults, "rewrite").reduce(rewritten, tree);
  for (const { config } of actionsOf(faults, "add")) {
    const read = readConfigText(config);
    if (read.kind === "error") continue;
    const { edits } = readEdit(tree.schema, read.config, "merge");
    next = applyEdit(next, edits, { errorOption: "continue-on-error", basicMode: "explicit" }).tree;
  }
  return next;
}

/** A configuration on its way out: `read` numbers the replies. Needs faults without a `faultProblem`. */
export function showByFaults(tree: DataTree, faults: readonly Fault[], read: number): DataTree {
  return actionsOf(faults, "vary").reduce(
    (shown, { path }) => rewritten(shown, { path, value: variedText(read) }),
    shownByHabits(tree, faults),
  );
}

function variedText(read: number): string {
  return `varied-${String(read).padStart(4, "0")}`;
}

function rewritten(tree: DataTree, { path, value }: { readonly path: string; readonly value: string }): DataTree {
  const rewrite = rewriteOf(tree.schema, path, value);
  if (rewrite === undefined) return tree;
  const roots = withLeaf(tree.roots, rewrite.path, rewrite.value);
  return roots === tree.roots ? tree : { schema: tree.schema, roots };
}

interface Rewrite {
  readonly path: readonly PathSegment[];
  readonly value: PlainValue;
}

function rewriteOf(schema: Schema, path: string, text: string): Rewrite | undefined {
  const resolved = parseCanonicalPath(schema, path);
  if (resolved.kind === "error" || resolved.value.schema?.kind !== "leaf") return undefined;
  const value = parseValue(resolved.value.schema.type, text, { schema, form: { kind: "canonical" } });
  return value.kind === "ok" ? { path: resolved.value.path, value: value.value } : undefined;
}

/** Only a leaf that is there gets the value. */
function withLeaf(children: Children, [segment, ...rest]: readonly PathSegment[], value: PlainValue): Children {
  if (segment === undefined) return children;
  const key = segmentKey(segment);
  const node = children.get(key);
  if (node === undefined) return children;
  if (node.kind === "leaf") return new Map(children).set(key, { ...node, value });
  if (!hasChildren(node)) return children;
  const below = withLeaf(node.children, rest, value);
  return below === node.children ? children : new Map(children).set(key, { ...node, children: below });
}
