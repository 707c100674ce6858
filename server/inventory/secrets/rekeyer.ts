/** Replaces fingerprints of earlier secrets keys by those of the current key, so that equal secrets compare equal again. */
import type { SealedDocuments } from "../../../graph/documents/sealed-documents.ts";
import type { Item } from "../../../model/item.ts";
import { pathText } from "../../../model/tree.ts";
import type { SealedValue, Value } from "../../../model/value.ts";
import type { Fingerprint } from "../../../plan/device/device-memory.ts";
import { SecretError } from "../../../runtime/secrets/secret-keys.ts";
import type { SecretBox } from "../../../runtime/secrets/secrets.ts";
import type {
  DesiredDevice,
  DesiredItem,
  DesiredState,
  Inconsistency,
  ServiceLink,
  ServiceState,
} from "../../../services/desired-state.ts";
import { compactItems } from "../../../codec/packed-items.ts";
import { listPathText } from "../../../model/path.ts";

/** A secret leaf-list entry has its fingerprint in its path. */
const ENTRY = /\[\.='([0-9a-f]{16}):([0-9a-f]{64})'\]$/u;

interface Place {
  readonly device: string;
  readonly path: string;
}

export class Rekeyer {
  readonly #box: SecretBox;
  readonly #ciphertexts: SealedDocuments;
  readonly #known = new Map<string, Fingerprint>();

  constructor(box: SecretBox, ciphertexts: SealedDocuments) {
    this.#box = box;
    this.#ciphertexts = ciphertexts;
  }

  async state(state: DesiredState): Promise<DesiredState> {
    const devices = new Map<string, DesiredDevice>();
    const services = new Map<string, ServiceState>();
    for (const [id, device] of state.devices) devices.set(id, await this.device(device));
    for (const [name, service] of state.services) services.set(name, await this.service(service));
    return { ...state, devices, services };
  }

  async device(desired: DesiredDevice): Promise<DesiredDevice> {
    const items = new Map<string, DesiredItem>();
    for (const each of desired.items.values()) {
      const mayChange = each.item.kind === "order" || ("value" in each.item && each.item.value.kind === "sealed");
      const next = mayChange ? { ...each, item: await this.item(desired.device, each.item) } : each;
      items.set(next.item.path, next);
    }
    const links: ServiceLink[] = [];
    for (const link of desired.links) links.push(await this.#link(link));
    return { ...desired, items: compactItems(items), links };
  }

  async service(service: ServiceState): Promise<ServiceState> {
    if (service.status.kind === "consistent") return service;
    const because: Inconsistency[] = [];
    for (const each of service.status.because) {
      const required = each.required && (await this.#value(each, each.required));
      const found = each.found && (await this.#value(each, each.found));
      because.push({ ...each, path: await this.#entry(each), required, found });
    }
    return { ...service, status: { ...service.status, because } };
  }

  /** Also stores the ciphertext of the new fingerprint. A secret whose key is lost keeps its fingerprint. */
  async fingerprint({ device, path }: Place, old: Fingerprint): Promise<Fingerprint> {
    const known = old.keyId === this.#box.keyId ? old : this.#known.get(old.hmac);
    if (known !== undefined) return known;
    const place = { device, path: listPathText(path) };
    const text = await this.#reveal(place, old);
    if (text === undefined) return old;
    const { sealed, ciphertext } = this.#box.seal({ ...place, type: "string", text });
    await this.#ciphertexts.put(sealed, ciphertext);
    const next = { keyId: sealed.keyId, hmac: sealed.hmac };
    this.#known.set(old.hmac, next);
    return next;
  }

  async item(device: string, item: Item): Promise<Item> {
    const place = { device, path: item.path };
    if (item.kind === "order")
      return { ...item, order: await Promise.all(item.order.map((key) => this.#entry(place, key))) };
    return "value" in item
      ? { ...item, path: await this.#entry(place), value: await this.#value(place, item.value) }
      : item;
  }

  async #reveal(place: Place, fingerprint: Fingerprint): Promise<string | undefined> {
    try {
      return this.#box.unseal(asValue(fingerprint), place, await this.#ciphertexts.get(fingerprint));
    } catch (error) {
      if (error instanceof SecretError && error.code === "unknown-key") return undefined;
      throw error;
    }
  }

  async #link(link: ServiceLink): Promise<ServiceLink> {
    const { value, existedBefore: before } = link;
    return {
      ...link,
      path: await this.#entry(link),
      value: value && (await this.#value(link, value)),
      existedBefore: before && { ...before, value: before.value && (await this.#value(link, before.value)) },
    };
  }

  async #value(place: Place, value: Value): Promise<Value> {
    return value.kind === "plain" ? value : { ...value, ...(await this.fingerprint(place, value)) };
  }

  async #entry(place: Place, text = place.path): Promise<string> {
    const [, keyId, hmac] = ENTRY.exec(text) ?? [];
    if (keyId === undefined || hmac === undefined) return text;
    return text.replace(ENTRY, `[.='${pathText(asValue(await this.fingerprint(place, { keyId, hmac })))}']`);
  }
}

/** The type is no part of a fingerprint or ciphertext. */
function asValue({ keyId, hmac }: Fingerprint): SealedValue {
  return { kind: "sealed", type: "string", keyId, hmac };
}
