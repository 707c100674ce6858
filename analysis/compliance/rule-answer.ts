/** Connects rules to the engine of queries. */
import { getOrCreate } from "../../model/grouped.ts";
import { segmentsOf } from "../../model/paths/path-text.ts";
import { nodeReader } from "../query/node-reader.ts";
import { overlapsPath } from "../../model/paths/path-pattern.ts";
import type { Answer, Gap, NodeReader, QueryModel, Unanswerable } from "../query/subject.ts";
import type { RuleAnswer, RuleSubject } from "../../services/documents/rules/rule-types.ts";

const readers = new WeakMap<QueryModel, Map<string, NodeReader | Unanswerable>>();

/** Rules with the same subject share the object. */
export function readerOf(subject: RuleSubject, model: QueryModel): NodeReader | Unanswerable {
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
    coverTest: (nodePath) => coverTest(model, nodePath),
  };
}

/** A resource is covered only by its own name, which `evaluateRule` compares. */
function coverTest(model: QueryModel, nodePath: string): (waiverPath: string) => boolean {
  if (!nodePath.startsWith("/")) return () => false;
  const segments = segmentsOf(nodePath);
  return (path) => {
    const reader = readerOf({ path }, model);
    const patterns = "read" in reader ? (reader.patterns ?? []) : [];
    return patterns.some((pattern) => pattern.length <= segments.length && overlapsPath(pattern, segments));
  };
}
