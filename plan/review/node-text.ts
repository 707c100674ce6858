/** A node in a sentence: its configuration line on a CLI device, and otherwise its path in words. */
import { BODY, NUMBER, withoutCount } from "../../codec/cli/pattern.ts";
import { inGroup } from "../../codec/cli/statements.ts";
import { type Step, pathSegments, stepOf } from "../../model/paths/path-text.ts";
import type { PlainJson } from "../documents/plain-json.ts";
import { isContent, isEmptyLeaf, valueText } from "../text/value-text.ts";
import type { LineForm, ListOrders } from "./list-orders.ts";
import { pathWords } from "./path-words.ts";

export type NodeText = (path: string, value?: PlainJson) => string;

interface Part {
  readonly step: Step;
  readonly form: LineForm;
}

export function pathWithValue(path: string, value?: PlainJson): string {
  return value === undefined || isEmptyLeaf(value) ? pathWords(path) : `${pathWords(path)} ${valueText(value)}`;
}

export function nodeTextFor(orders: ListOrders = {}): NodeText {
  return (path, value) => lineText(orders, path, value) ?? pathWithValue(path, value);
}

/**
 * `/router-bgp[as='1']/neighbor[peer='A']/remote-as` with the value 2 is `"router bgp 1 > neighbor A remote-as 2"`.
 * The last step may be a leaf inside a line, such as its value. Undefined if the form of a line is not known.
 */
function lineText(orders: ListOrders, path: string, value: PlainJson | undefined): string | undefined {
  const steps = pathSegments(path).map(stepOf);
  const parts = knownParts(orders, steps);
  const last = parts.at(-1)?.form;
  if (last === undefined) return undefined;
  const inner = steps[parts.length];
  if (inner === undefined) return quotedLine(parts, isContent(value) ? value[last.value ?? ""] : value);
  if (inner.name === NUMBER && inner.keys.length > 0) return quotedLine(parts, inner.keys[0]?.[1]);
  if (inner.name === last.value) return quotedLine(parts, value);
  return inner.name === BODY ? quotedLine(parts, undefined) : undefined;
}

function knownParts(orders: ListOrders, steps: readonly Step[]): readonly Part[] {
  const parts: Part[] = [];
  let path = "";
  for (const step of steps) {
    path += `/${step.name}`;
    const form = orders[path]?.line;
    if (form === undefined) break;
    parts.push({ step, form });
  }
  return parts;
}

function quotedLine(parts: readonly Part[], value: PlainJson | undefined): string {
  const lines: string[] = [];
  let group = "";
  for (const part of parts) {
    const isLast = part === parts.at(-1);
    const text = inGroup(group, partText(part, isLast ? value : undefined), part.form.negation);
    if (isLast || !part.form.isInline) lines.push(text);
    group = part.form.isInline ? text : "";
  }
  return JSON.stringify(lines.join(" > "));
}

/** A value that is not known is left out. */
function partText({ step, form }: Part, value: PlainJson | undefined): string {
  const slots = new Map(step.keys.map(([name, key]) => [name, withoutCount(key)]));
  if (form.value !== undefined && value !== undefined)
    slots.set(form.value, typeof value === "string" ? value : valueText(value));
  const words = form.words.map((word) => (typeof word === "string" ? word : slots.get(word.slot)));
  const text = words.filter(Boolean).join(" ");
  return value === false ? `${form.negation} ${text}` : text;
}
