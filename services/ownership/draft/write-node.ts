/** Writes a node into a draft without giving it an owner. */
import { formatInstancePath } from "../../../model/path.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";
import type { Yield } from "../../compile/yield.ts";
import type { Setter } from "../../desired-state.ts";
import type { Explanation } from "../explanation.ts";
import { existsByItself, explainPut, structuralItem, yieldItem } from "./assert-yields.ts";
import type { DeviceDraft } from "./device-draft.ts";
import { endOtherCases } from "./end-other-cases.ts";

export function writeNode(draft: DeviceDraft, node: Yield, setBy: Setter, explain: Explanation[]): void {
  const by = { device: draft.base.device, service: node.service };
  for (const [index, schema] of schemaAlong(draft.schema, node.path).slice(0, -1).entries()) {
    const ancestor = node.path.slice(0, index + 1);
    const path = formatInstancePath(ancestor);
    if (!existsByItself(schema) || draft.item(path) !== undefined) continue;
    draft.put(structuralItem(draft, ancestor, schema), setBy);
    draft.reorder(ancestor, "append", setBy);
    explain.push({ kind: "created", ...by, path });
  }
  for (const path of endOtherCases(draft, node.path)) explain.push({ kind: "case-ended", ...by, path, by: node.text });
  const before = draft.item(node.text)?.item;
  draft.put(before?.kind === "entry" ? before : yieldItem(draft, node), setBy);
  if (before === undefined) draft.reorder(node.path, "append", setBy);
  explainPut(by.device, node, before, draft.linksAt(node.text), explain);
}
