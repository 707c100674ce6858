/** A plan lacks the order and keys of its lists, and the words of a CLI device's unchanged lines. The schema has them. */
import { CLI_MODULE, type Pattern } from "../../codec/cli/pattern.ts";
import { findingPaths } from "../finding.ts";
import type { Schema } from "../../model/schema.ts";
import type { OperationLine } from "../documents/operation-json.ts";
import type { PlanSection } from "../documents/plan-document.ts";
import type { PlainJson } from "../documents/plain-json.ts";
import { isContent } from "../text/value-text.ts";
import { pathSegments, segmentsOf, stepOf } from "../../model/paths/path-text.ts";
import { patternSteps } from "../../model/paths/path-pattern.ts";

/** The words of a line on a CLI device. A slot is a key, or the one named by `value`. */
export interface LineForm {
  readonly words: readonly (string | { readonly slot: string })[];
  readonly value?: string | undefined;
  readonly negation: string;
  /** The lines below it repeat its words. */
  readonly isInline: boolean;
}

export interface ListOrder {
  readonly orderedBy: "system" | "user";
  readonly keys: readonly string[];
  /** On a CLI device. A line that is no list has an entry too, without keys. */
  readonly line?: LineForm | undefined;
}

/** By the list's path without keys. */
export type ListOrders = Readonly<Record<string, ListOrder>>;

/** By module set. */
export type PlanListOrders = Readonly<Record<string, ListOrders>>;

/** The lists of which the section shows several entries or a nested one, and the CLI lines that its notes name. */
export function listsToOrder(section: PlanSection): ReadonlySet<string> {
  const { operations, findings } = section;
  const lists = new Set(notedLines(section));
  const firstEntries = new Map<string, string>();
  const visit = (path: string, value: PlainJson | undefined): void => {
    if (Array.isArray(value)) {
      if (value.length > 1 || isContent(value[0] as PlainJson | undefined)) lists.add(path);
      for (const entry of value as readonly PlainJson[]) visit(path, entry);
    } else if (isContent(value))
      for (const [name, member] of Object.entries(value))
        if (typeof member === "object") visit(`${path}/${name}`, member);
  };
  const nodes: readonly Pick<OperationLine, "path" | "before" | "after">[] = [
    ...operations.flatMap((operation) => [operation, ...(operation.implied ?? [])]),
    // The changes of a plan that accepts drift.
    ...findings.flatMap((each) =>
      each.kind === "drift" && each.scope === "touched"
        ? { path: each.path, after: each.found ?? each.expected ?? null }
        : [],
    ),
  ];
  for (const { path, before, after } of nodes) {
    let list = "";
    for (const segment of pathSegments(path)) {
      list += `/${segment.split("[", 1).join("")}`;
      if (!firstEntries.has(list)) firstEntries.set(list, segment);
      else if (firstEntries.get(list) !== segment) lists.add(list);
    }
    visit(list, after ?? before);
  }
  return lists;
}

/** With their blocks, as paths without keys. */
function notedLines({ services, findings }: PlanSection): readonly string[] {
  const lines = services.flatMap((service) => service.lines);
  const kept = lines.filter((line) => line.kind === "kept");
  const paths = [
    ...lines.map(({ path }) => path),
    ...kept.flatMap(({ heldBy = [] }) => heldBy),
    ...kept.flatMap(({ keptBy }) => keptBy.flatMap(({ path }) => path ?? [])),
    ...findings.flatMap(findingPaths),
    ...findings.flatMap((each) => (each.kind === "taken-along" ? each.for : [])),
    ...findings.flatMap((each) => (each.kind === "left-alone" ? (each.by ?? []) : [])),
  ];
  return paths
    .filter((path) => path.startsWith(`/${CLI_MODULE}:`))
    .flatMap((path) => {
      const names = pathSegments(path).map((segment) => stepOf(segment).name);
      return names.map((_, at) => `/${names.slice(0, at + 1).join("/")}`);
    });
}

/** `top` is the root pattern of a CLI dialect. */
export function listOrders(schema: Schema, lists: Iterable<string>, top?: Pattern): ListOrders {
  return Object.fromEntries(
    [...lists].flatMap((path): [string, ListOrder][] => {
      const segments = segmentsOf(path);
      const node = patternSteps(schema, segments)[segments.length - 1]?.node;
      const pattern = segments.reduce((parent, { name }) => parent?.children.get(name), top);
      const isList = node?.kind === "list" || node?.kind === "leaf-list";
      if (!isList && pattern === undefined) return [];
      const orderedBy = isList ? node.orderedBy : "system";
      const keys = node?.kind === "list" ? node.keys.map(({ name }) => name) : [];
      return [[path, { orderedBy, keys, ...(pattern && { line: lineForm(pattern) }) }]];
    }),
  );
}

function lineForm({ tokens, value, negation, has }: Pattern): LineForm {
  const words = tokens.map((token) => (typeof token === "string" ? token : { slot: token.name }));
  return { words, value: value?.name, negation, isInline: has.inline !== undefined };
}
