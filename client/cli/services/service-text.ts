/** Terminal text of `service show`. */
import { sortNaturally } from "../../../model/natural-order.ts";
import type { ServiceDetail, ServiceView } from "../../../contract/api/services/views.ts";
import { serviceStates } from "../../../services/service-states.ts";
import { table } from "../output/table.ts";
import { conditionsText, valueText } from "../output/value-text.ts";
import { requirementText } from "../../../services/ownership/draft/list-order.ts";
import { linesText } from "../output/terminal-text.ts";
import { chainText } from "../../../services/nested/chain-text.ts";
import { remedyCommand } from "../../../services/inputs/outdated-reason.ts";
import { unmetLines } from "./override-text.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { grouped } from "../../../model/grouped.ts";
import { linkVerb } from "../../../plan/review/link-verb.ts";
import { objectsText } from "../../../plan/review/brief/counted-notes.ts";
import { definitionName } from "../../../plan/review/services/document-label.ts";

export function definitionText({ definition }: ServiceView): string {
  return definitionName(`${definition.name} ${definition.version}`);
}

export function statusText(service: ServiceView): string {
  return serviceStates(service).join(", ");
}

const SHOWN_LINES = 20;
const MAX_WIDTH = 100;

export function serviceText(detail: ServiceDetail, { full }: { readonly full?: true }): string {
  const first = (lines: readonly string[]): readonly string[] =>
    full || lines.length <= SHOWN_LINES
      ? lines
      : [...lines.slice(0, SHOWN_LINES), `  and ${counted(lines.length - SHOWN_LINES, "more line")}; --full shows all`];
  const { allocations = [], objects = [] } = detail;
  const head = [
    `service ${detail.name}, definition ${definitionText(detail)}${detail.pinned === true ? " (pinned)" : ""}, put in revision ${detail.revision}`,
    ...parameterLines("parameters", detail.parameters, first),
    ...allocations.map(({ pool, key, value }) => `allocation ${value} from pool ${pool}${key && `, key ${key}`}`),
    ...first(objects.map(({ object, devices }) => `object ${object} on ${deviceRanges(devices)}`)),
    `targets ${deviceRanges(detail.targets)}`,
    ...selectorLines(detail),
    ...(detail.team === undefined ? [] : [`team ${detail.team}`]),
    ...(detail.onRemove === undefined ? [] : [`onRemove ${detail.onRemove}`]),
    ...(detail.deletesObjects === true ? ["onRemove delete-object"] : []),
    ...(detail.origin === undefined ? [] : [`origin ${detail.origin}`]),
    ...(detail.file === undefined || detail.file.endsWith("/") ? [] : [`file ${detail.file}`]),
    `status ${statusText(detail)}`,
    ...unmetLines(detail),
    ...(detail.outdated ?? []).map((each) => `  outdated: ${each.message}. Run: ${remedyCommand(detail.name, each)}`),
  ];
  const links = full ? linkTable(detail) : linesText(linkCounts(detail));
  return `${linesText(head)}\n${links}${conditionsText(detail.conditions)}`;
}

/** A value that is too wide for a line gets one for each field or entry. */
function parameterLines(
  label: string,
  value: unknown,
  first: (lines: readonly string[]) => readonly string[],
): readonly string[] {
  const line = `${label} ${JSON.stringify(value)}`;
  if (line.length <= MAX_WIDTH || typeof value !== "object" || value === null) return [line];
  const members = Array.isArray(value)
    ? first(value.flatMap((entry) => parameterLines("-", entry, first)))
    : Object.entries(value).flatMap(([name, member]) => parameterLines(name, member, first));
  return [label, ...members.map((each) => `  ${each}`)];
}

function linkCounts({ name, links }: ServiceDetail): readonly string[] {
  if (links.length === 0) return ["no items"];
  const byVerb = grouped(links, ({ relation, absent, exclusive }) => linkVerb(relation, absent, exclusive));
  return [
    ...[...byVerb].map(([verb, nodes]) => `${verb} ${objectsText(nodes)}`),
    `All details: tenure service show ${name} --full`,
  ];
}

function linkTable(detail: ServiceDetail): string {
  const isNesting = detail.links.some(({ chain }) => chain !== undefined);
  const isRestoring = detail.links.some(({ restores }) => restores !== undefined);
  const rows = sortNaturally(detail.links, ({ device, path }) => `${device} ${path}`).map((link) => [
    link.device,
    link.relation,
    link.path,
    requirementText(link) ?? valueText(link.value),
    link.scope,
    ...(isRestoring ? [link.restores ? valueText(link.restores) : ""] : []),
    ...(isNesting ? [chainText(link.chain ?? [detail.definition.name])] : []),
  ]);
  return table(
    [
      "device",
      "relation",
      "path",
      "required",
      "scope",
      ...(isRestoring ? ["restores"] : []),
      ...(isNesting ? ["definition"] : []),
    ],
    rows,
    "no items",
  );
}

function selectorLines({ selectors, inputsRecorded }: ServiceDetail): readonly string[] {
  return [
    ...(selectors ?? []).map((each) => `selector ${each}`),
    ...(inputsRecorded === false
      ? [`inputs unknown: an older release did not record its ${selectors ? "" : "selector, "}labels and variables`]
      : []),
  ];
}
