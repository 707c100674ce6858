/**
 * Plans of whole stories as files: `01-input-desired.xml` and `02-input-observed.json` in, the plan as JSON, as edit-config and as text out.
 * Rewritten with UPDATE_GOLDEN=1; read the difference before you commit it.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { it } from "vitest";
import { dataFromJson } from "../../codec/json/data-from-json.ts";
import { parseJson } from "../../codec/json/parse-json.ts";
import { dataFromXml } from "../../codec/xml/data-from-xml.ts";
import { formatXml } from "../../codec/xml/format-xml.ts";
import { parseXml } from "../../codec/xml/read-xml.ts";
import { childElements } from "../../codec/xml/xml-element.ts";
import { attributeOperations } from "../../plan/attribute.ts";
import { compare } from "../../plan/compare/compare.ts";
import { classifyOperations } from "../../plan/impact.ts";
import { orderOperations } from "../../plan/order/order.ts";
import type { OperationCause } from "../../plan/operation.ts";
import { type PlanSection, planHeader, planSection } from "../../plan/documents/plan-document.ts";
import { renderEditConfig } from "../../plan/render/render-edit-config.ts";
import { planText } from "../support/plan-text.ts";
import { GoldenFolder } from "../support/golden-folder.ts";
import { valueOf } from "../support/results.ts";
import { schema } from "../unit/plan/plan-model.ts";
import { noImpactRules } from "../support/no-impact-rules.ts";

const root = join(import.meta.dirname, "plan");
const none = "0".repeat(64);
const reading = { unknown: "error", nodes: "config", defaultsMode: "explicit", dialect: "tenure" } as const;

/** What a story may add to its plan. */
interface Terms extends Pick<PlanSection, "write" | "checks"> {
  readonly cause?: OperationCause;
}

for (const name of readdirSync(root).sort()) {
  it(`plan of ${name}`, () => {
    const folder = new GoldenFolder(join(root, name));
    const xml = parseXml(folder.input("01-input-desired.xml"));
    if (xml.kind === "failed") throw new Error(xml.error.message);
    const desired = valueOf(dataFromXml(schema, childElements(xml.value), reading));
    const json = valueOf(parseJson(folder.input("02-input-observed.json"), { source: "02-input-observed.json" }));
    const observed = valueOf(dataFromJson(schema, json, reading));

    const { cause = { kind: "drift" }, ...terms } = JSON.parse(
      folder.optionalInput("00-input-terms.json") ?? "{}",
    ) as Terms;
    const compared = compare(desired, observed, { defaultsMode: "explicit" });
    const ordered = orderOperations(schema, compared.operations);
    const operations = classifyOperations(attributeOperations(ordered.operations, [], cause), noImpactRules);
    const section = planSection({
      device: "device-1",
      name: "r1",
      goalBefore: none,
      goalAfter: none,
      observation: none,
      expectedState: none,
      moduleSet: none,
      profile: none,
      datastore: "running",
      defaultsMode: "explicit",
      completeness: "complete",
      operations,
      ...terms,
      services: [],
      findings: [...compared.findings, ...ordered.findings],
    });
    const header = planHeader({
      direction: "enforce",
      policy: "per-device",
      scope: { kind: "devices", devices: ["r1"], paths: [] },
      allowUnrelated: false,
      includeDrift: false,
      approval: { policy: "default", approvals: 1, author: "may-not-approve" },
      sections: { r1: none },
    });
    const edits = valueOf(renderEditConfig(schema, operations, { reveal: () => "revealed" })).flat();
    folder.expectOutputs({
      "03-output-plan.json": `${JSON.stringify(section, undefined, 2)}\n`,
      "04-output-edit-config.xml": `${edits.map(oneALine).join("\n")}\n`,
      "05-output-summary.txt": planText(header, [section]),
    });
  });
}

/** The element with a line for each edit of its first two levels, as reviewers like to read differences. */
function oneALine(element: Parameters<typeof formatXml>[0]): string {
  const text = formatXml(element);
  if (text.kind === "failed") throw new Error(text.error.message);
  return text.value.replaceAll(/(?<=>)(?=<[a-z][^>]*nc:operation=)/gu, "\n  ");
}
