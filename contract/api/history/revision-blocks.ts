/** The difference between two revisions, in the form of a plan's review. */
import type { DiffView, InstanceForm } from "./diff.ts";
import { grouped } from "../../../model/grouped.ts";
import { valueToJson } from "../../../plan/documents/node-json.ts";
import type { PlainJson } from "../../../plan/documents/plain-json.ts";
import type { InstanceText, PlannedInstance } from "../../../plan/documents/plan-document.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { instanceLines, targetLines, statusNote } from "../../../plan/review/header-review.ts";
import { nestedDiff } from "../../../plan/review/nested-diff.ts";
import { linkNote } from "../../../plan/review/link-verb.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import type { DiffLine, ReviewBlock } from "../../../plan/review/review.ts";
import { hideSecrets } from "../../../services/review/parameter-secrets.ts";
import { headLine } from "../../../plan/review/services/definition-lines.ts";
import { itemChange } from "../../../plan/review/item-change.ts";
import { type Note, note } from "../../../plan/review/notes.ts";
import { deviceBlocks } from "../../../plan/review/review-plan.ts";
import { valueText } from "../../../plan/text/value-text.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { ServiceStatus } from "../../../services/desired-state.ts";
import { adoptedInstances, adoptedLines } from "../../../plan/review/brief/adopted-services.ts";

export function revisionBlocks(diff: DiffView): readonly ReviewBlock[] {
  const items = grouped(diff.items, ({ device }) => device);
  const notes = grouped(
    [...diff.moduleSets.map(moduleSetNote), ...diff.links.map(changedLink)],
    ({ device }) => device,
  );
  const devices = [...new Set([...items.keys(), ...notes.keys()])].sort(compareNames).map((name) => ({
    name,
    lines: nestedDiff(items.get(name)?.map(itemChange) ?? []),
    notes: sortNaturally(notes.get(name) ?? [], ({ text }) => text),
  }));
  return [servicesBlock(diff), ...deviceBlocks(devices)].filter(({ lines, notes }) => lines.length + notes.length > 0);
}

function servicesBlock({ definitions, services, statuses, items }: DiffView): ReviewBlock {
  const documents = sortNaturally(definitions, ({ definition }) => definition).map(definitionLine);
  const instances = sortNaturally(services, ({ service }) => service).map(changedInstance);
  const devices = new Set(items.map(({ device }) => device));
  const adopted = new Set(adoptedInstances(instances, { devices }));
  const others = instances.filter((each) => !adopted.has(each));
  return {
    title: "Services",
    devices: [],
    lines: [...documents, ...instances.flatMap(serviceLines)],
    notes: sortNaturally(statuses, ({ service }) => service).flatMap(statusNotes),
    ...(adopted.size > 0 && {
      brief: { lines: [...documents, ...others.flatMap(serviceLines), ...adoptedLines([...adopted])] },
    }),
  };
}

function definitionLine({ definition: name, before, after }: DiffView["definitions"][number]): DiffLine {
  const { version = "" } = after ?? before ?? {};
  const effect = after ? "put" : "removed";
  const digests = [before, after].flatMap((side) => side?.document.slice(0, 8) ?? []);
  const line = headLine({ name, version, effect, ...(before && after && { replaces: before.version }) });
  return { ...line, remark: `text ${digests.join(" -> ")}` };
}

function changedInstance({
  service,
  before,
  after,
  secretParameters = [],
}: DiffView["services"][number]): PlannedInstance {
  const both = hideSecrets([before?.parameters, after?.parameters], secretParameters).parameters;
  const [old = null, now = null] = both as readonly PlainJson[];
  return {
    service,
    ...(before && { before: instanceText(before, old) }),
    ...(after && { after: instanceText(after, now) }),
  };
}

function serviceLines(instance: PlannedInstance): readonly DiffLine[] {
  const lines = instanceLines(instance);
  return instance.after ? lines : [...lines, ...targetLines("delete", instance.before?.targets ?? [], [])];
}

function instanceText({ definition, targets }: InstanceForm, parameters: PlainJson): InstanceText {
  return { definition: `${definition.name} ${definition.version}`, parameters, targets };
}

/** A service that is created or deleted in a consistent state needs no note. */
function statusNotes({ service, before, after }: DiffView["statuses"][number]): readonly string[] {
  const was = before?.kind === "inconsistent" ? [`Service ${service} was ${statusText(before)}`] : [];
  const isPlain = after === undefined || (after.kind === "consistent" && was.length === 0);
  return isPlain ? was : [...was, statusNote({ service, status: statusText(after) })];
}

function statusText(status: ServiceStatus): string {
  if (status.kind === "consistent") return status.kind;
  const reasons = status.because.map(
    ({ reason, by, device, path, revision }) =>
      `${device}: ${pathWords(path)} is ${reason}${by === undefined ? "" : ` by ${by}`} since revision ${revision}`,
  );
  return `inconsistent (${reasons.join("; ")})`;
}

interface DeviceNote extends Note {
  readonly device: string;
}

function moduleSetNote({ device, before = "none", after = "none" }: DiffView["moduleSets"][number]): DeviceNote {
  return { device, ...note(`Module set: ${before.slice(0, 12)} -> ${after.slice(0, 12)}`) };
}

function changedLink(link: DiffView["links"][number]): DeviceNote {
  const { device, change, before, after } = link;
  const [old, next] = [before, after].map((value) => value && valueText(valueToJson(value)));
  const value =
    change === "changed" && old !== next ? `${old ?? "any value"} -> ${next ?? "any value"}` : (next ?? old);
  return { device, ...linkNote(link, value) };
}
