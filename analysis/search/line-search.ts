/** Searches the lines of a CLI device as it prints them, so that a text can span keywords and values. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type Pattern, idOf } from "../../codec/cli/pattern.ts";
import { inGroup, ownText, statementsIn, valueIn } from "../../codec/cli/statements.ts";
import { treeInSteps } from "../../codec/items.ts";
import type { Item } from "../../model/item.ts";
import { formatSegment } from "../../model/path.ts";
import type { Steps } from "../../model/steps.ts";
import { type Children, childrenIn, segmentOf } from "../../model/tree.ts";
import { hasSecretValue } from "../../plan/device/secrets/possible-secrets.ts";
import { hiddenTest } from "../query/query-model.ts";
import type { QueryModel } from "../query/subject.ts";
import type { FoundNode } from "./node-search.ts";
import type { TextMatcher } from "./text-matcher.ts";

/** Needs all nodes of the device. Skips lines with a value among `found`. Undefined if the nodes do not fit the dialect. */
export type LineSearch = (items: readonly Item[], found: readonly FoundNode[]) => Steps<FoundNode[] | undefined>;

/** Undefined for other devices, and for an address, which is always a value. */
export function lineSearch(model: QueryModel, { kind, test }: TextMatcher): LineSearch | undefined {
  const dialect = dialectOf(model.schema);
  if (dialect === undefined || kind !== "text") return undefined;
  const isHidden = hiddenTest(model);
  return function* (items, found) {
    const known = new Set(found.map(({ path }) => path));
    const lines: FoundNode[] = [];
    function* visit(parent: Pattern, children: Children, above: string, group: string): Steps<void> {
      for (const line of statementsIn(parent, children)) {
        const { node, pattern } = line;
        if (node.kind !== "leaf" && isHidden(node.schema)) continue;
        if (above === "") yield;
        const path = `${above}/${formatSegment(segmentOf(node), node.schema.parent?.module)}`;
        const holder = childrenIn(node).get(idOf(pattern.value?.name ?? "")) ?? node;
        const isSecret = isHidden(holder.schema) || valueIn(line)?.kind === "sealed";
        const text = inGroup(group, ownText(line, isSecret ? "" : undefined), line.pattern.negation);
        const isGroup = pattern.has.inline !== undefined;
        const hit = isGroup || known.has(path) || known.has(`${path}/${holder.schema.name}`) ? undefined : test(text);
        if (hit !== undefined && !text.split(" ").some(hasSecretValue)) lines.push({ ...hit, text, path });
        yield* visit(pattern, childrenIn(node), path, isGroup ? text : "");
      }
    }
    const tree = yield* treeInSteps(model.schema, items);
    if (tree.kind === "error") return undefined;
    yield* visit(dialect.root, tree.value.roots, "", "");
    return lines;
  };
}
