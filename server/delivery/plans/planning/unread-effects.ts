/** A device that could not be read has no section. Its operations and effects come from the change of its desired configuration. */
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import { computedEffects, withoutHarmless } from "../../../../plan/documents/plan-document.ts";
import { type CodedText, codeOf, coded, meaningOf } from "../../../../model/coded-text.ts";
import { appendTo } from "../../../../model/grouped.ts";
import type { Item } from "../../../../model/item.ts";
import { isWithin } from "../../../../model/path.ts";
import { parseInstancePath } from "../../../../model/paths/parse-path.ts";
import { type DataTree, findNode } from "../../../../model/tree.ts";
import { pathWords } from "../../../../plan/review/path-words.ts";
import { type DeviceBreaks, brokenReferences } from "../../../../plan/state/broken-references.ts";
import { breathe } from "../../../../runtime/in-turns.ts";
import type { DesiredDevice, DeviceId, DeviceWrites, RevisionBody } from "../../../../services/desired-state.ts";
import { changedNodes } from "../../../../services/ownership/changed-nodes.ts";
import { changeReader } from "../../../../services/resources/read-change.ts";
import { unlessInvalid } from "../../changes/unsent-nodes.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { type UnreadChanges, firstChanges } from "../../../base/stored/notices/unread-changes.ts";

interface DesiredChange {
  readonly device: DeviceRecord;
  readonly desired: DesiredDevice;
  readonly writes: DeviceWrites;
  readonly before: DataTree;
  readonly after: DataTree;
}

interface UnreadEffects {
  readonly changes: UnreadChanges;
  readonly breaks: readonly DeviceBreaks[];
}

const UNKNOWN = coded("not-computed", [], "the effects of this change are unknown");

/** Each effect and operation, with the devices that have it. Effects come first. */
export async function unreadEffects(
  context: ServerContext,
  unread: readonly { readonly device: DeviceId }[],
  body: RevisionBody | undefined,
): Promise<UnreadEffects> {
  const ids = new Set(unread.map(({ device }) => device));
  const effects = new Map<string, { readonly effect: CodedText; readonly device: DeviceId }[]>();
  const operations = new Map<string, DeviceId[]>();
  const breaks: DeviceBreaks[] = [];
  for (const writes of body?.devices ?? []) {
    if (!ids.has(writes.device) || writes.put.length + writes.remove.length === 0) continue;
    await breathe();
    const device = await context.device(writes.device);
    const desired = await context.store.desiredDevice(writes.device);
    const trees = desired && (await context.goals.trees(desired, writes).catch(unlessInvalid));
    if (desired === undefined || trees === undefined) {
      appendTo(effects, UNKNOWN.message, { effect: UNKNOWN, device: device.id });
      continue;
    }
    const change = { device, desired, writes, ...trees };
    const own = effectTexts(context, change);
    for (const effect of own) appendTo(effects, effect.message, { effect, device: device.id });
    breaks.push({ name: device.name, breaks: brokenReferences(own) });
    for (const text of operationTexts(context, change)) appendTo(operations, text, device.id);
  }
  const changes = firstChanges([
    ...Array.from(effects, ([text, same]) => ({
      text,
      devices: same.map(({ device }) => device),
      codes: [...new Map(same.map(({ effect }) => [meaningOf(effect), codeOf(effect)])).values()],
    })),
    ...Array.from(operations, ([text, devices]) => ({ text, devices })),
  ]);
  return { changes, breaks };
}

function effectTexts(context: ServerContext, { device, before, after }: DesiredChange): readonly CodedText[] {
  const { effects } = changeReader(context.profileOf(device))(before, after);
  return withoutHarmless(computedEffects(effects));
}

/** Such as `update system contact "noc" -> "lab"`. Each leaf of a new entry has its own text. */
function operationTexts(context: ServerContext, change: DesiredChange): readonly string[] {
  const { device, desired, writes, before, after } = change;
  const changed = changedNodes(desired, after.schema, writes);
  const created = new Set(changed.filter(({ op }) => op === "create").map(({ path }) => path));
  const value = (tree: DataTree, path: string): string => valueIn(context, device, tree, path);
  const isCreated = ({ kind, path }: Item): boolean => kind !== "order" && isWithin(path, created);
  const items = writes.put.map(({ item }) => item).filter(isCreated);
  const isImplied = ({ kind, path }: Item): boolean =>
    kind === "container" && items.some((each) => each.path.startsWith(`${path}/`));
  return [
    ...changed.flatMap(({ op, path }) => {
      if (op === "replace") return `update ${pathWords(path)}${value(before, path)} ->${value(after, path)}`;
      return op === "create" ? [] : `${op === "move" ? "reorder" : op} ${pathWords(path)}${value(before, path)}`;
    }),
    ...items.filter((item) => !isImplied(item)).map(({ path }) => `create ${pathWords(path)}${value(after, path)}`),
  ];
}

/** With a leading space. Empty unless the node is a leaf. */
function valueIn(context: ServerContext, device: DeviceRecord, tree: DataTree, path: string): string {
  const parsed = parseInstancePath(tree.schema, path);
  const node = parsed.kind === "ok" ? findNode(tree, parsed.value.path) : undefined;
  if (node?.kind !== "leaf") return "";
  const { value, schema } = node;
  return value.kind === "sealed" || context.isSecret(device, schema) ? " (secret)" : ` ${JSON.stringify(value.text)}`;
}
