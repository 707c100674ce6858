/** The title of a plan whose author gave none. */
import { compareNatural } from "../../model/natural-order.ts";
import type { PlanHeader, PlannedInstance } from "../documents/plan-document.ts";
import type { OperationDocument } from "../documents/operation-json.ts";
import { objectSteps, pathWords } from "./path-words.ts";
import { clipped, namesText, valueText } from "../text/value-text.ts";
import { groupBy } from "../../model/grouped.ts";
import { instanceLines } from "./header-review.ts";
import { KIND_WORDS, documentKind, isBuiltInKind, ownName } from "./services/document-label.ts";
import { parameterLines } from "./services/parameter-lines.ts";
import type { PlainJson } from "../documents/plain-json.ts";
import { hasSecretValue, isSecretName } from "../device/secrets/possible-secrets.ts";
import { localName } from "../../model/path.ts";
import { pathSegments, stepOf } from "../../model/paths/path-text.ts";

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
  if (first.lines === undefined) return nodeTitle(first);
  const { context, after } = first.lines;
  return `${after.length === 0 ? "delete" : "set"} ${clipped([...context, line].join(" > "), LONGEST_LINE)}`;
}

function nodeTitle(operation: OperationDocument): string {
  const { op, path } = operation;
  const value = op === "create" || op === "replace" ? titleValue(path, operation.after) : undefined;
  const words = [pathWords(withoutSecretKeys(path)), ...(value === undefined ? [] : [clipped(value, LONGEST_DETAIL)])];
  return `${op === "create" || op === "replace" ? "set" : op} ${words.join(" ")}`;
}

/** Titles travel further than reviews, so they omit even what only looks like a secret. An entry is named by its path. */
function titleValue(path: string, value: PlainJson | undefined): string | undefined {
  const names = pathSegments(path).map((segment) => localName(stepOf(segment).name));
  if (value === undefined || typeof value === "object" || path.endsWith("]") || isSecretName(names)) return undefined;
  return typeof value === "string" && hasSecretValue(value) ? undefined : valueText(value);
}

/** An SNMP community is the key of its entry. */
function withoutSecretKeys(path: string): string {
  const names: string[] = [];
  const segments = pathSegments(path).map((segment) => {
    const { name, keys } = stepOf(segment);
    names.push(localName(name));
    const isSecret = isSecretName(names) || keys.some(([key]) => isSecretName([...names, localName(key)]));
    return isSecret ? name : segment;
  });
  return `/${segments.join("/")}`;
}

/** The changed lines of a CLI device, without the contents of their blocks. */
function outerLines({ lines }: OperationDocument): readonly string[] {
  if (lines === undefined) return [];
  return (lines.after.length > 0 ? lines.after : lines.before).filter((row) => !row.startsWith(" "));
}

function objectName(operation: OperationDocument): string {
  const name =
    operation.lines?.context[0] ?? outerLines(operation)[0] ?? objectSteps(withoutSecretKeys(operation.path))[0];
  return clipped(name ?? "/", LONGEST_DETAIL);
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
  const lines =
    before === undefined ? parameterLines({}, after.parameters) : instanceLines({ ...instance, fields: [] }).slice(1);
  const detail = lines.map(({ kind, text }) => (kind === "delete" ? `without ${text}` : text)).join(", ");
  if (holdsSecret([before?.parameters, after.parameters], [])) return "";
  const isComplete = lines.length > 0 && lines.every(({ kind, depth }) => kind !== "context" && depth === 1);
  return isComplete && detail.length <= LONGEST_DETAIL ? ` (${detail})` : "";
}

function holdsSecret(value: unknown, names: readonly string[]): boolean {
  if (typeof value === "string") return isSecretName(names) || hasSecretValue(value);
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(value)) return value.some((each) => holdsSecret(each, names));
  return Object.entries(value).some(([name, each]) => holdsSecret(each, [...names, name]));
}
