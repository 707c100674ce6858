import { table } from "../../output/table.ts";
import { findingLine } from "../findings.ts";
import type { CompiledService, CompiledServices } from "./compiled-services.ts";
import { chainText } from "../../../../services/nested/chain-text.ts";
import { reviewExplanations } from "../../../../services/review/explanation-review.ts";
import { blockText, reviewText } from "../../../../plan/review/review-text.ts";
import { deviceBlocks, sharedNotes } from "../../../../plan/review/review-plan.ts";
import { isBuiltInKind } from "../../../../plan/review/services/document-label.ts";
import { foldWarnings } from "../../../../plan/review/fold-warnings.ts";

export function compiledLines({ devices, services }: CompiledServices): readonly string[] {
  const lines = services.flatMap((each) => serviceLines(each, shownDefinition(each)));
  for (const { device, items, explanations, findings, effects = [] } of devices) {
    const rows = items.map((each) => [
      each.absent === true ? "absent" : each.exclusive === true ? "exclusive" : each.relation,
      each.value === undefined ? each.path : `${each.path} = ${shown(each.value)}`,
      each.scope,
      each.onRemove,
      each.chain === undefined ? each.service : `${each.service} (${chainText(each.chain)})`,
      each.rule,
    ]);
    const head = ["relation", "item", "scope", "on remove", "service", "rule"];
    lines.push("", `device ${device}`, ...indented(table(head, rows, "no items")));
    const changes = [reviewExplanations(device, explanations)];
    const title = explanations.length === 0 ? "no changes to the base configuration" : "changes";
    const review = [
      ...deviceBlocks(changes).flatMap((block) => blockText({ ...block, title })),
      ...reviewText({ foldedWarnings: foldWarnings(sharedNotes(changes, "warning"), []) }),
    ];
    for (const line of review) lines.push(`  ${typeof line === "string" ? line : line.text}`.trimEnd());
    if (effects.length > 0) lines.push("  effects", ...effects.map((each) => `    ${each}`));
    if (findings.length > 0) lines.push("  breaks", ...findings.map((each) => `    ${findingLine(each)}`));
  }
  if (services.length === 0) lines.push("no instances: the definitions are valid, but their rules were not evaluated");
  return lines;
}

function shownDefinition({ definition, version }: CompiledService): string {
  return isBuiltInKind(definition) ? `kind ${definition}` : `definition ${definition} ${version}`;
}

export function serviceLines(
  { name, status, allocations = [] }: CompiledService,
  definition: string,
): readonly string[] {
  return [
    `service ${name}, ${definition}: ${status}`,
    ...allocations.map(
      ({ pool, key, value }) => `  allocates ${value} from pool ${pool}${key === "" ? "" : ` for ${key}`}`,
    ),
  ];
}

function indented(text: string): readonly string[] {
  return text
    .trimEnd()
    .split("\n")
    .map((line) => `  ${line}`);
}

/** A table has one line for an item. */
function shown(value: string): string {
  return /[\u0000-\u001f\u007f]/.test(value) ? JSON.stringify(value) : value;
}
