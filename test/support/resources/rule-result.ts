/** What a compliance rule on a kind says of a lab's device. */
import { withoutPauses } from "../../../model/steps.ts";
import { evaluateRule, judgeDevice } from "../../../analysis/compliance/evaluate-rule.ts";
import { ruleAnswer, withoutAnswer } from "../../../analysis/compliance/rule-answer.ts";
import { readServiceDocuments } from "../../../services/documents/documents.ts";
import { nodeReader } from "../../../analysis/query/node-reader.ts";
import { valueOf } from "../results.ts";
import type { ResourceLab } from "./lab.ts";

export function ruleResult(lab: ResourceLab, kind: string, condition: string): string | undefined {
  const document = { kind: "compliance", name: "r", devices: "*", resource: kind, condition };
  const rule = valueOf(readServiceDocuments("r.json", JSON.stringify(document)))[0].compliance;
  const model = { schema: lab.tree().schema };
  const reader = nodeReader({ kind }, model);
  const items = [...lab.desired.items.values()];
  const answer = "read" in reader ? ruleAnswer(withoutPauses(reader.read({ items })), model) : withoutAnswer(reader);
  return evaluateRule(rule, [withoutPauses(judgeDevice(rule, { name: "r1" }, answer))], 0)[0]?.result;
}
