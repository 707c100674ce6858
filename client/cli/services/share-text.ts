/** The part of the output of `tenure discover` that says how much of each device is in the files. */
import { grouped } from "../../../model/grouped.ts";
import { schemaPathOf } from "../../../model/path.ts";
import type { TextLine } from "../../../plan/review/review-text.ts";
import { counted, percentage } from "../../../plan/text/value-text.ts";
import { namesOf } from "../../../services/compile/device-results.ts";
import { REST_REASONS, type RestNode, type RestReason, type Share } from "../../../services/discovery/findings.ts";
import { withoutModules } from "../../../services/discovery/omitted-comment.ts";

export interface DeviceShare extends Share {
  readonly device: string;
}

interface DeviceNode extends Omit<RestNode, "reason"> {
  readonly device: string;
}

const HEADINGS: Readonly<Record<RestReason, string>> = {
  "no-field": "Settings without a field in their object's document",
  "no-document": "In no document",
  refused: "In a document that fails on an empty device",
  differs: "Written differently on an empty device",
  secret: "Secrets, and strings that look like secrets",
  unmanaged: "Unmanaged; each subtree counts once",
  default: "Set to the default value",
};

export function shareSections(shares: readonly DeviceShare[]): TextLine[][] {
  const rest = shares.flatMap(({ device, rest: nodes }) => nodes.map((node) => ({ ...node, device })));
  const byReason = grouped(rest, ({ reason }) => reason);
  const restLines = REST_REASONS.flatMap((reason) => {
    const nodes = byReason.get(reason);
    return nodes === undefined ? [] : [`  ${HEADINGS[reason]}:`, ...nodeLines(nodes).map((line) => `  ${line}`)];
  });
  const added = shares.flatMap(({ device, added: paths }) => paths.map((path) => ({ device, path, values: 1 })));
  return [
    tableLines(shares),
    section("Not in the files:", restLines),
    section("The files would add these on an empty device:", nodeLines(added)),
  ];
}

function section(text: string, lines: readonly string[]): TextLine[] {
  return lines.length === 0 ? [] : [{ style: "heading", text }, ...lines];
}

function tableLines(shares: readonly DeviceShare[]): TextLine[] {
  const width = shares.reduce((widest, { device }) => Math.max(widest, device.length), "DEVICE".length);
  const row = (device: string, ...cells: readonly (string | number)[]): string =>
    device.padEnd(width) + cells.map((cell) => String(cell).padStart(10)).join("");
  const rows = shares.map(({ device, values, inFiles, owned }) =>
    row(device, values, inFiles, owned, values - inFiles - owned, percentage(inFiles + owned, values)),
  );
  return section(row("DEVICE", "VALUES", "IN FILES", "OWNED", "REST", "SHARE"), rows);
}

/** One line for each schema node, so that the output does not grow with a list or with the fleet. */
function nodeLines(nodes: readonly DeviceNode[]): string[] {
  return [...grouped(nodes, ({ path }) => schemaPathOf(path)).values()].map((alike) => {
    const devices = new Set(alike.map(({ device }) => device));
    const others = new Set(alike.map(({ path }) => path)).size - 1;
    const values = alike.reduce((sum, each) => sum + each.values, 0);
    const { path = "", message } = alike[0] ?? {};
    const more = others > 0 ? ` and ${String(others)} like it` : "";
    const why = message === undefined ? "" : `: ${message}`;
    return `  ${namesOf([...devices])}: ${withoutModules(path)}${more} (${counted(values, "value")})${why}`;
  });
}
