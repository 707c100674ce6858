/** Encrypts the values of a desired configuration that were stored before a secret rule covered them. */
import { compactItems } from "../../../codec/packed-items.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { DesiredItem, Item } from "../../../model/item.ts";
import { isWithin, listPathText, parentPathText, schemaPathOf } from "../../../model/path.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import { stepOf } from "../../../model/paths/path-text.ts";
import type { DataSchemaNode } from "../../../model/schema.ts";
import { pathText } from "../../../model/tree.ts";
import type { SealedValue, Value } from "../../../model/value.ts";
import { SECRET_VALUE_MARK } from "../../../plan/device/secrets/possible-secrets.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";
import type { DesiredDevice, ServiceLink } from "../../../services/desired-state.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import type { CompileContext } from "../compile-context.ts";
import { type ClearSecret, hadClearSecrets } from "./exposed-secrets.ts";

export interface EncryptedDevice {
  readonly desired: DesiredDevice;
  readonly secrets: readonly ClearSecret[];
  /** The paths of the lists that lost entries. */
  readonly lists: readonly string[];
}

type SecretTest = (path: string, text: string) => boolean;

/** For a reader of any revision. History stays readable without the device's profile. */
export async function withoutClearSecrets(context: CompileContext, desired: DesiredDevice): Promise<DesiredDevice> {
  if (!(await hadClearSecrets(context))) return desired;
  try {
    return (await encryptDevice(context, desired)).desired;
  } catch (error) {
    if (error instanceof UnknownProfileError) return desired;
    throw error;
  }
}

/** Stores the ciphertexts. An entry whose key is a secret is left out, as in a read, unless a service needs it. */
export async function encryptDevice(context: CompileContext, desired: DesiredDevice): Promise<EncryptedDevice> {
  const { isSecret, hasSecretKey } = await secretTests(context, desired);
  const secrets = new Map<string, ClearSecret>();
  const moved = new Map<string, string>();

  async function encrypted<Given extends Value | undefined>(at: string, value: Given): Promise<Given | SealedValue> {
    if (value?.kind !== "plain" || context.openSecrets === undefined || !isSecret(at, value.text)) return value;
    const path = listPathText(at);
    const { sealed, ciphertext } = (await context.openSecrets()).seal({ ...value, device: desired.device, path });
    await context.store.sealedDocuments.put(sealed, ciphertext);
    secrets.set(sealed.hmac, { path, value: sealed });
    if (path !== at) moved.set(at, `${path}[.='${pathText(sealed)}']`);
    return sealed;
  }

  const keyed = [...desired.items.values()].flatMap(({ item }) => (hasSecretKey(item) ? item.path : []));
  for (const path of keyed.map(schemaPathOf)) secrets.set(path, { path });
  const linked = desired.links.map(({ path }) => path);
  const dropped = new Set(keyed.filter((entry) => !linked.some((path) => isWithin(path, new Set([entry])))));
  const kept: DesiredItem[] = [];
  for (const each of desired.items.values()) {
    const { item } = each;
    if (dropped.size > 0 && isWithin(item.path, dropped)) continue;
    const value = "value" in item && item.value.kind === "plain" ? await encrypted(item.path, item.value) : undefined;
    const isNew = "value" in item && value?.kind === "sealed";
    kept.push(isNew ? { ...each, item: { ...item, path: moved.get(item.path) ?? item.path, value } } : each);
  }
  const links: ServiceLink[] = [];
  for (const link of desired.links) {
    const { path, existedBefore: before } = link;
    const value = await encrypted(path, link.value);
    const existedBefore = before && { ...before, value: await encrypted(path, before.value) };
    links.push({ ...link, path: moved.get(path) ?? path, value, existedBefore });
  }
  if (secrets.size === 0) return { desired, secrets: [], lists: [] };
  const withKeys = new Set(keyed);
  const outermost = [...dropped].filter((entry) => !isWithin(parentPathText(entry), withKeys));
  const items = kept.flatMap((each) => withOrder(each, moved, dropped));
  return {
    desired: { ...desired, items: compactItems(new Map(items.map((each) => [each.item.path, each]))), links },
    secrets: [...secrets.values()],
    lists: [...new Set(outermost.map((entry) => entry.slice(0, entry.indexOf("[", parentPathText(entry).length))))],
  };
}

/** The order of a list names its entries. */
function withOrder(
  each: DesiredItem,
  moved: ReadonlyMap<string, string>,
  dropped: ReadonlySet<string>,
): readonly DesiredItem[] {
  const { item } = each;
  if (item.kind !== "order") return [each];
  const order = item.order.flatMap((key) => {
    const name = key.slice(0, key.indexOf("["));
    const entry = item.path + key.slice(name.length);
    return dropped.has(entry) ? [] : name + (moved.get(entry) ?? entry).slice(item.path.length);
  });
  return order.length === 0 ? [] : [{ ...each, item: { ...item, order } }];
}

async function secretTests(
  context: CompileContext,
  { device, moduleSet }: DesiredDevice,
): Promise<{ readonly isSecret: SecretTest; readonly hasSecretKey: (item: Item) => boolean }> {
  const record = await context.store.device(device);
  const schema = await context.schemaOf(moduleSet);
  const nodes = new Map<string, readonly DataSchemaNode[]>();
  const nodeAt = (path: string): DataSchemaNode | undefined =>
    getOrCreate(nodes, schemaPathOf(path), () => {
      const parsed = parseInstancePath(schema, path);
      return parsed.kind === "ok" ? schemaAlong(schema, parsed.value.path) : [];
    }).at(-1);
  const holds = (node: DataSchemaNode | undefined, text?: string): boolean =>
    node !== undefined && record !== undefined && context.isSecret(record, node, text);
  return {
    isSecret: (path, text) => holds(nodeAt(path), text),
    hasSecretKey({ kind, path }) {
      const list = kind === "entry" ? nodeAt(path) : undefined;
      if (list?.kind !== "list") return false;
      const mayHaveSecret = SECRET_VALUE_MARK.test(path.replaceAll("'", '"'));
      const given = mayHaveSecret ? stepOf(path.slice(parentPathText(path).length + 1)).keys : [];
      return list.keys.some((key, at) => holds(key, given[at]?.[1]));
    },
  };
}
