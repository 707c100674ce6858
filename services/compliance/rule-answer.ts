/** Connects rules to the engine of queries. */
import { getOrCreate } from "../../model/grouped.ts";
import { schemaPathOf } from "../../model/path.ts";
import { nodeReader } from "../query/node-reader.ts";
import { overlapTest } from "../../model/paths/path-pattern.ts";
import type { Answer, Gap, NodeReader, QueryModel, Subject, Unanswerable } from "../query/subject.ts";
import type { RuleAnswer } from "./rule-types.ts";

const readers = new WeakMap<QueryModel, Map<string, NodeReader | Unanswerable>>();

/** Rules with the same subject share the object. */
export function readerOf(subject: Subject, model: QueryModel): NodeReader | Unanswerable {
  const known = getOrCreate(readers, model, () => new Map<string, NodeReader | Unanswerable>());
  return getOrCreate(known, JSON.stringify(subject), () => nodeReader(subject, model));
}

export function withoutAnswer({ reason, message }: Gap): RuleAnswer {
  return { kind: reason === "not-in-model" ? "not-applicable" : "unknown", reason: message };
}

export function ruleAnswer({ nodes, gaps, unreadFields }: Answer, model: QueryModel): RuleAnswer {
  return {
    kind: "nodes",
    nodes,
    unreadFields,
    incomplete: gaps.length === 0 ? undefined : gaps.map(({ message }) => message).join("; "),
    covers: (waiverPath, nodePath) => covers(model, waiverPath, nodePath),
  };
}

/** A resource is covered only by its own name, which `evaluateRule` compares. */
function covers(model: QueryModel, waiverPath: string, nodePath: string): boolean {
  if (!nodePath.startsWith("/")) return false;
  const reader = readerOf({ path: waiverPath }, model);
  const depth = schemaPathOf(nodePath).split("/").length - 1;
  const patterns = "read" in reader ? (reader.patterns ?? []) : [];
  return patterns.some((pattern) => pattern.length <= depth && overlapTest(pattern)(nodePath));
}
