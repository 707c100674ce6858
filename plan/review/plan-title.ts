/** The title of a plan whose author gave none. */
import { compareNatural } from "../../model/natural-order.ts";
import type { PlanHeader, PlannedInstance } from "../documents/plan-document.ts";
import type { OperationDocument } from "../documents/operation-json.ts";
import { entrySteps, keyWord, pathWords, stepWords } from "./path-words.ts";
import { clipped, namesText } from "../text/value-text.ts";
import { groupBy } from "../../model/grouped.ts";
import { instanceLines } from "./header-review.ts";
import { KIND_WORDS, documentKind, isBuiltInKind, ownName } from "./services/document-label.ts";
import { parameterLines } from "./services/parameter-lines.ts";
import type { Step } from "../../model/paths/path-text.ts";
import { localName } from "../../model/path.ts";
import { flatParameters, leafValue, publicLine, publicPath } from "./title-values.ts";

const LONGEST_DETAIL = 50;
const LONGEST_LINE = 120;
const MOST_OBJECTS = 2;
const MOST_OPERATIONS = 3;
/** All of a Junos configuration is below this node. */
const ROOT_WORD = /^configuration /u;

export function defaultTitle(header: PlanHeader): string {
  return titleOf(header, changedParameters);
}

/** It names only services, documents and devices. */
export function titleWithoutValues(header: PlanHeader): string {
  return titleOf(header, () => "");
}

function titleOf(
  { scope, direction, instances = [], definitions = [], ownershipOnly, decommissioned, procedure }: PlanHeader,
  detailOf: typeof changedParameters,
): string {
  if (procedure !== undefined) return `procedure ${procedure.name}`;
  if (scope.kind === "host") return `export the goal file of host ${scope.host}`;
  if (decommissioned !== undefined) return `decommission ${namesText(decommissioned)}`;
  if (direction !== "change") return direction === "accept" ? "accept drift" : "enforce desired state";
  const services = (["create", "rename", "update", "remove"] as const).flatMap((verb) => {
    const names = instances
      .filter((each) => verbOf(each) === verb)
      .map(({ service }) => service)
      .sort(compareNatural);
    return names.length === 0
      ? []
      : `${verb === "create" && ownershipOnly === "adopt" ? "adopt" : verb} service${names.length > 1 ? "s" : ""} ${namesText(names)}`;
  });
  if (ownershipOnly === "keep") return `${services.join("; ")} and keep its configuration`;
  if (services.length > 0) return services.join("; ") + detailOf(instances);
  if (ownershipOnly === "adopt" && definitions.length === 0) return "adopt existing configuration";
  const verb = definitions.every(({ effect }) => effect === "removed") ? "remove" : "put";
  const documents = groupBy(definitions, ({ name }) => documentKind(name)).map(
    (group) => `${KIND_WORDS[documentKind(group[0].name)]} ${namesText(group.map(({ name }) => ownName(name)))}`,
  );
  return documents.length === 0 ? "change configuration" : `${verb} ${documents.join("; ")}`;
}

/** For `set`, `delete` and `load`: the changed nodes or lines if they are few, or else the changed objects. */
export function editTitle(operations: readonly OperationDocument[]): string | undefined {
  if (operations.length === 0) return undefined;
  const parts = operations.length > MOST_OPERATIONS ? [] : [...new Set(operations.flatMap(operationTitles))];
  const whole = parts.join("; ");
  if (parts.length === 1 || (parts.length > 1 && whole.length <= LONGEST_LINE)) return whole;
  return `change ${namesText([...new Set(operations.map(objectName))], MOST_OBJECTS)}`;
}

/** `undone` is the title of the reverted plan, unless that was pruned. */
export function revertTitle(plan: string, undone: string | undefined): string {
  return `revert plan ${plan}${undone === undefined ? "" : `: ${clipped(undone, LONGEST_LINE)}`}`;
}

function operationTitles(operation: OperationDocument): readonly string[] {
  if (operation.lines === undefined) return [nodeTitle(operation)];
  const context = operation.lines.context.map(publicLine);
  const isDeleted = operation.lines.after.length === 0;
  return outerLines(operation).map((line) => {
    if (!isDeleted) return `set ${clipped([...context, line].join(" > "), LONGEST_LINE)}`;
    // "delete interface Ethernet5 > shutdown" would read as the deletion of the port.
    const place = context.length === 0 ? "" : ` from ${context.join(" > ")}`;
    return `delete ${clipped(line + place, LONGEST_LINE)}`;
  });
}

function nodeTitle({ op, path, after }: OperationDocument): string {
  const isSet = op === "create" || op === "replace";
  const value = isSet ? leafValue(path, after) : undefined;
  const words = [nodeWords(path), ...(value === undefined ? [] : [clipped(value, LONGEST_DETAIL)])];
  return `${isSet ? "set" : op} ${words.join(" ")}`;
}

function nodeWords(path: string): string {
  return pathWords(publicPath(path)).replace(ROOT_WORD, "");
}

/** The changed lines of a CLI device, without the contents of their blocks. */
function outerLines({ lines }: OperationDocument): readonly string[] {
  if (lines === undefined) return [];
  return (lines.after.length > 0 ? lines.after : lines.before).filter((row) => !row.startsWith(" ")).map(publicLine);
}

function objectName(operation: OperationDocument): string {
  const [block] = operation.lines?.context.map(publicLine) ?? [];
  const line = block ?? outerLines(operation)[0];
  return line === undefined ? nodeObject(operation.path) : clipped(line, LONGEST_DETAIL);
}

/** The outermost entry around a node, or else the node itself. */
function nodeObject(path: string): string {
  const [entry] = entrySteps(publicPath(path));
  return entry === undefined ? clipped(nodeWords(path), LONGEST_DETAIL) : entryTitle(entry);
}

/** Any key may be the one that names the object. A long entry therefore loses the names of its keys, and no key. */
function entryTitle(entry: Step): string {
  const whole = stepWords(entry);
  if (whole.length <= LONGEST_DETAIL) return whole;
  const values = entry.keys.flatMap(([, value]) => (value === "" ? [] : clipped(keyWord(value), LONGEST_DETAIL)));
  return [localName(entry.name), ...values].join(" ");
}

function verbOf({ renamedFrom, before, after }: PlannedInstance): string {
  if (renamedFrom !== undefined) return "rename";
  return before === undefined ? "create" : after === undefined ? "remove" : "update";
}

/** The parameters that change, or the spec of a new resource, if they are short. */
function changedParameters([instance, other]: readonly PlannedInstance[]): string {
  if (instance?.after === undefined || other !== undefined) return "";
  const { before, after } = instance;
  if (before === undefined && !isBuiltInKind(after.definition)) return "";
  const from = flatParameters(before?.parameters);
  const to = flatParameters(after.parameters);
  if (from === undefined || to === undefined) return "";
  const flat = { ...instance, fields: [], after: { ...after, parameters: to } };
  const lines =
    before === undefined
      ? parameterLines({}, to)
      : instanceLines({ ...flat, before: { ...before, parameters: from } }).slice(1);
  const detail = lines.map(({ kind, text }) => (kind === "delete" ? `without ${text}` : text)).join(", ");
  return lines.length > 0 && detail.length <= LONGEST_DETAIL ? ` (${detail})` : "";
}
