/** Translates stored configurations of a CLI device into another dialect. Loads and stores the ciphertexts that this needs. */
import { itemsOf } from "../../../codec/items.ts";
import type { ObservationDocument } from "../../../contract/documents.ts";
import { contentText, loadTree } from "../../../graph/documents/content-trees.ts";
import { knowledgeDocument } from "../../../graph/documents/device-knowledge.ts";
import { canonicalText, readObservation } from "../../../graph/documents/typed-documents.ts";
import type { Item } from "../../../model/item.ts";
import { listPathText } from "../../../model/path.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { SealedValue, Value } from "../../../model/value.ts";
import { isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { SecretError, openSecretBox } from "../../../runtime/secrets/secrets.ts";
import type { DesiredDevice, DesiredState, ServiceLink } from "../../../services/desired-state.ts";
import { withKnownOrders } from "../../../services/dialects/known-orders.ts";
import { type TranslatedDevice, guessedOrders, translateDevice } from "../../../services/dialects/translate-device.ts";
import { type DialectChange, Translation } from "../../../services/dialects/translation.ts";
import { itemValue } from "../../../services/ownership/draft/assert-yields.ts";
import { readMemory } from "../devices/behaviour/stored-behaviour.ts";
import { type CliDevice, type DialectContext, cliDevice, cliModel } from "./present-modules.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { CliTextError } from "../../../codec/cli/split-lines.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { grouped } from "../../../model/grouped.ts";
import { readIdentityKey } from "../secrets/line-identities.ts";

/** From one module set of a device to another. */
export interface Move extends CliDevice, Pick<DialectChange, "from" | "to" | "moduleSet"> {}

/** Undefined if the sets are equal, or one is not that of a CLI device. */
export async function moveBetween(
  context: DialectContext,
  earlier: Pick<DesiredDevice, "device" | "moduleSet">,
  moduleSet: string,
): Promise<Move | undefined> {
  const device = earlier.moduleSet === moduleSet ? undefined : await cliDevice(context, earlier.device);
  if (device === undefined) return undefined;
  const from = await cliModel(context, earlier.moduleSet);
  const to = await cliModel(context, moduleSet);
  return from && to && { ...device, from, to, moduleSet };
}

export function translateDesired(
  context: DialectContext,
  move: Move,
  desired: DesiredDevice,
): Promise<TranslatedDevice> {
  const values = [
    ...Array.from(desired.items.values(), ({ item }) => itemValue(item)),
    ...desired.links.flatMap(({ value, existedBefore }) => [value, existedBefore?.value]),
  ];
  return translating(context, move, values, (change) => translateDevice(change, desired));
}

/** An earlier desired configuration as it compares with one of `moduleSet`. That of any other device is returned as it is. */
export async function inDialect(
  context: DialectContext,
  earlier: DesiredDevice,
  moduleSet: string,
): Promise<DesiredDevice> {
  const move = await moveBetween(context, earlier, moduleSet);
  return move === undefined ? earlier : (await translateDesired(context, move, earlier)).device;
}

/** The same for each device of an earlier state, with the statuses of its services. */
export async function inDialectsOf<State extends Pick<DesiredState, "devices" | "services">>(
  context: DialectContext,
  earlier: State,
  now: Pick<DesiredState, "devices">,
): Promise<State> {
  let state = earlier;
  for (const [id, desired] of earlier.devices) {
    const present = now.devices.get(id) ?? desired;
    const move = await moveBetween(context, desired, present.moduleSet);
    if (move === undefined) continue;
    const translated = await translateDesired(context, move, desired);
    const { statusOf } = translated;
    const device = withKnownOrders(translated, present);
    const services = new Map(state.services);
    for (const name of new Set(desired.links.map(({ service }) => service))) {
      const service = services.get(name);
      if (service !== undefined) services.set(name, { ...service, status: statusOf(name, service.status) });
    }
    state = { ...state, services, devices: new Map(state.devices).set(id, device) };
  }
  return state;
}

/** The links that a service had at a revision, in the present dialects of its devices. */
export async function earlierLinks(
  context: DialectContext,
  service: string,
  revision: number,
): Promise<readonly ServiceLink[]> {
  const { store } = context;
  const all: (readonly ServiceLink[])[] = [];
  for (const [id, links] of grouped(await store.linksOf(service, { revision }), ({ device }) => device)) {
    const [now] = (await cliDevice(context, id)) === undefined ? [] : await store.moduleSets(id);
    const then = now !== undefined && now.from > revision ? await store.desiredDevice(id, { revision }) : undefined;
    all.push(now && then ? (await inDialect(context, { ...then, links }, now.moduleSet)).links : links);
  }
  return all.flat();
}

/** `digest` is that of a content or goal document. */
export async function translateContent(context: DialectContext, move: Move, digest: string): Promise<Translation> {
  const tree = await loadTree((each) => context.store.documents.getText(each), move.from.schema, digest);
  return translateTree(context, move, tree);
}

export function translateTree(context: DialectContext, move: Move, tree: DataTree): Promise<Translation> {
  const items: readonly Item[] = itemsOf(tree);
  return translating(context, move, items.map(itemValue), (change) => new Translation(change, items));
}

/** Stores the observation that the same read would have given with the present profile, and returns its digest. */
export async function translateObservation(
  context: DialectContext,
  digest: string,
  moduleSet: string,
): Promise<string> {
  const { documents } = context.store;
  const earlier = await readObservation((each) => documents.getText(each), digest);
  const move = await moveBetween(context, earlier, moduleSet);
  if (move === undefined) return digest;
  const translation = await translateContent(context, move, earlier.content);
  const earlierReads = new Set(move.from.dialect.reads.map(({ name }) => name));
  const reads = move.to.dialect.reads.map(({ name }) => name).filter((name) => !earlierReads.has(name));
  const orders = guessedOrders(translation).map(({ path }) => path);
  const observation: ObservationDocument = {
    ...earlier,
    moduleSet,
    profile: move.profile.name,
    knowledge: await storeKnowledge(context, move),
    content: await documents.put(contentText(translation.tree)),
    ...(reads.length + orders.length > 0 && { unread: { reads, orders } }),
  };
  return documents.put(canonicalText(observation));
}

export async function storeKnowledge({ store }: DialectContext, { record, profile }: CliDevice): Promise<string> {
  return store.documents.put(knowledgeDocument(profile, await readMemory(store, record.id)));
}

/** A secret cannot be decrypted, or the dialect cannot read a line. */
export class UntranslatableError extends RefusedError {}

const translating: typeof withSecrets = (context, move, values, work) =>
  withSecrets(context, move, values, work).catch((error: unknown) => {
    if (!(error instanceof SecretError || error instanceof CliTextError || isLostDocument(error))) throw error;
    const { name } = move.record;
    throw new UntranslatableError(
      `cannot read the stored configuration of ${name} with profile ${move.profile.name}: ${errorMessage(error)}. ` +
        `Correct that, or run: tenure device set ${name}; then: tenure import ${name}`,
      [],
    );
  });

/** `work` may reveal `values`. What it encrypts is durable when this returns. */
async function withSecrets<T>(
  { store }: DialectContext,
  move: Move,
  values: readonly (Value | undefined)[],
  work: (change: DialectChange) => T,
): Promise<T> {
  const device = move.record.id;
  const box = await openSecretBox(store.paths.secretKeys);
  const stored = new Map<string, Uint8Array>();
  for (const value of values)
    if (value?.kind === "sealed" && !stored.has(value.hmac))
      stored.set(value.hmac, await store.sealedDocuments.get(value));
  const added = new Map<string, { readonly sealed: SealedValue; readonly ciphertext: Uint8Array }>();
  const identityKey = await readIdentityKey(store, box);
  const result = work({
    ...move,
    to: { ...move.to, identify: identityKey.forDevice(device) },
    isSecret: (node, text) => isSecretLeaf(move.profile, node, text),
    reveal: (value, path) =>
      box.unseal(value, { device, path: listPathText(path) }, stored.get(value.hmac) ?? new Uint8Array()),
    seal: ({ type, text }, path) => {
      const made = box.seal({ device, path: listPathText(path), type, text });
      if (!stored.has(made.sealed.hmac)) added.set(made.sealed.hmac, made);
      return made.sealed;
    },
  });
  for (const { sealed, ciphertext } of added.values()) await store.sealedDocuments.put(sealed, ciphertext);
  return result;
}
