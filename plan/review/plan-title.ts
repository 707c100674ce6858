/** The title of a plan whose author gave none. */
import { compareNatural } from "../../model/natural-order.ts";
import type { PlanHeader, PlannedInstance } from "../documents/plan-document.ts";
import type { OperationDocument } from "../documents/operation-json.ts";
import { objectSteps, pathWords } from "./path-words.ts";
import { clipped, namesText } from "../text/value-text.ts";
import { groupBy } from "../../model/grouped.ts";
import { instanceLines } from "./header-review.ts";
import { KIND_WORDS, documentKind, ownName } from "./services/document-label.ts";

const LONGEST_DETAIL = 50;
const LONGEST_LINE = 120;
const MOST_OBJECTS = 2;

export function defaultTitle({
  scope,
  direction,
  instances = [],
  definitions = [],
  ownershipOnly,
  decommissioned,
  procedure,
}: PlanHeader): string {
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
  if (services.length > 0) return services.join("; ") + changedParameters(instances);
  if (ownershipOnly === "adopt" && definitions.length === 0) return "adopt existing configuration";
  const verb = definitions.every(({ effect }) => effect === "removed") ? "remove" : "put";
  const documents = groupBy(definitions, ({ name }) => documentKind(name)).map(
    (group) => `${KIND_WORDS[documentKind(group[0].name)]} ${namesText(group.map(({ name }) => ownName(name)))}`,
  );
  return documents.length === 0 ? "change configuration" : `${verb} ${documents.join("; ")}`;
}

/** For `set`, `delete` and `load`: the only changed node or line, or else the changed objects. */
export function editTitle(operations: readonly OperationDocument[]): string | undefined {
  const [first] = operations;
  if (first === undefined) return undefined;
  const [line, otherLine] = outerLines(first);
  if (operations.length > 1 || otherLine !== undefined)
    return `change ${namesText([...new Set(operations.map(objectName))], MOST_OBJECTS)}`;
  if (first.lines === undefined) return `${first.op === "delete" ? "delete" : "set"} ${pathWords(first.path)}`;
  const { context, after } = first.lines;
  return `${after.length === 0 ? "delete" : "set"} ${clipped([...context, line].join(" > "), LONGEST_LINE)}`;
}

/** The changed lines of a CLI device, without the contents of their blocks. */
function outerLines({ lines }: OperationDocument): readonly string[] {
  if (lines === undefined) return [];
  return (lines.after.length > 0 ? lines.after : lines.before).filter((row) => !row.startsWith(" "));
}

function objectName(operation: OperationDocument): string {
  const name = operation.lines?.context[0] ?? outerLines(operation)[0] ?? objectSteps(operation.path)[0];
  return clipped(name ?? "/", LONGEST_DETAIL);
}

function verbOf({ renamedFrom, before, after }: PlannedInstance): string {
  if (renamedFrom !== undefined) return "rename";
  return before === undefined ? "create" : after === undefined ? "remove" : "update";
}

function changedParameters(instances: readonly PlannedInstance[]): string {
  const lines =
    instances.length === 1 ? instances.flatMap((each) => instanceLines({ ...each, fields: [] })).slice(1) : [];
  const detail = lines.map(({ text }) => text).join(", ");
  const isComplete = lines.length > 0 && lines.every(({ kind }) => kind === "update");
  return isComplete && detail.length <= LONGEST_DETAIL ? ` (${detail})` : "";
}
