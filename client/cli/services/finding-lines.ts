/** The findings of `tenure discover` about objects. Equal ones are stated once; `--json` lists each. */
import { type Group, groupBy } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { TextLine } from "../../../plan/review/review-text.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { namesOf } from "../../../services/compile/device-results.ts";

export interface ObjectFinding {
  readonly devices: readonly string[];
  readonly kind: string;
  readonly name: string;
  readonly message: string;
  readonly details: readonly TextLine[];
}

export function findingLines(findings: readonly ObjectFinding[]): TextLine[] {
  return groupBy(findings, findingKey).flatMap(groupLines);
}

/** Messages are equal if they differ only in the name of their own object. */
function findingKey({ kind, name, message, details }: ObjectFinding): string {
  return JSON.stringify([kind, name === "" ? [message] : message.split(name), details]);
}

function groupLines(group: Group<ObjectFinding>): TextLine[] {
  const [{ kind, message, details }] = group;
  const devices = new Set(group.flatMap((each) => each.devices));
  const names = new Set(group.map(({ name }) => name).filter(Boolean));
  const subject = `${kind} ${namesText(sortNaturally([...names], String))}`.trim();
  const example = group.some((each) => each.message !== message) ? "for example, " : "";
  const parts = [namesOf([...devices]), subject, example + message];
  return [`  ${parts.filter(Boolean).join(": ")}`, ...details];
}
