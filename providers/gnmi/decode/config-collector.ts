/** Turns the notifications of one read into a configuration, with or without operational state. */
import type { ReadTree } from "../../../codec/data-scope.ts";
import { decodeLossy } from "../../../codec/decode-text.ts";
import type { JsonValue } from "../../../codec/json/json-value.ts";
import type { GnmiPath } from "../../../codec/path/gnmi-path-text.ts";
import type { DataSchemaNode, LeafListSchema, LeafSchema, Schema } from "../../../model/schema.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { managedRoots } from "../../../plan/device/scope/managed-scope.ts";
import type { Notification, TypedValue } from "../../../proto/gnmi.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../../error.ts";
import {
  type ConfigRead,
  type RawRead,
  UNKNOWN_EXPLICITNESS,
  configFromJson,
  digestOfParts,
  withReplyDigest,
  withoutState,
} from "../../read.ts";
import { stateFromJson } from "../../read-state.ts";
import { deviceText } from "../../transport/device-text.ts";
import { MAX_REPLY_BYTES, configTooLarge } from "../../transport/limits.ts";
import { fromWirePath } from "../client/wire-path.ts";
import { type GnmiOptions, gnmiOptionsOf } from "../gnmi-options.ts";
import { MergedDocument } from "../../../codec/gnmi/merged-document.ts";
import { type NameHints, NodeNames } from "../../../codec/gnmi/node-names.ts";
import { MalformedReply } from "../../../codec/gnmi/malformed-reply.ts";
import { jsonBytesOf, jsonOf, typedValueOf } from "./update-value.ts";

interface Received {
  readonly path: GnmiPath;
  readonly hints: NameHints;
  /** Undefined for a delete. */
  readonly value: TypedValue | undefined;
}

interface WholeText {
  readonly received: Received;
  readonly bytes: Uint8Array;
}

function isIdentity({ type }: LeafSchema | LeafListSchema): boolean {
  return type.kind === "leafref" ? isIdentity(type.target()) : type.kind === "identityref";
}

export class ConfigCollector {
  readonly #schema: Schema;
  readonly #profile: DeviceProfile;
  readonly #options: GnmiOptions;
  readonly #address: string;
  readonly #names: NodeNames;
  readonly #document: MergedDocument;
  /**
   * The usual reply is one JSON_IETF text for the root, or one for each top-level node. Such texts wait here by node id
   * ("" for the root) and are read in one pass, without merging. Undefined once anything else has arrived.
   */
  #texts: Map<string, WholeText> | undefined = new Map();
  readonly #keySpellings = new Set<string>();
  #bytes = 0;
  #values = 0;

  constructor(schema: Schema, profile: DeviceProfile, address: string, nodes: "config" | "all" = "config") {
    this.#schema = schema;
    this.#profile = profile;
    this.#options = gnmiOptionsOf(profile);
    this.#address = address;
    this.#names = new NodeNames(schema, managedRoots(schema, profile));
    this.#document = new MergedDocument(schema, this.#names, { ...this.#options, nodes });
  }

  get hasValues(): boolean {
    return this.#values > 0;
  }

  /** The number of updates so far that had a value. */
  get values(): number {
    return this.#values;
  }

  /** `requested` is the node that the request named. Throws ProviderError. */
  add({ prefix, delete: deletes = [], update: updates = [] }: Notification, requested?: DataSchemaNode): void {
    const receive = (path: GnmiPath, value?: TypedValue): void => {
      const origin = path.origin === "" ? this.#options.origin : path.origin;
      if (origin === "cli") return;
      this.#at(path, () => this.#receive({ path, hints: { origin, requested }, value }));
    };
    for (const path of deletes) receive(fromWirePath(prefix, path));
    for (const update of updates) {
      const value = typedValueOf(update);
      if (value !== undefined) receive(fromWirePath(prefix, update.path), value);
    }
  }

  /** Only whole texts have a digest. It leaves out the timestamps of the notifications. */
  raw(): RawRead {
    const texts = this.#texts && [...this.#texts].flatMap(([id, { bytes }]) => [id, bytes]);
    const digest = texts && digestOfParts([[...this.#keySpellings].join(), ...texts]);
    return { digest, parse: () => this.result(digest) };
  }

  result(digest?: string): ConfigRead {
    const direct = this.#texts && this.#readTexts(this.#texts);
    if (direct !== undefined) return withReplyDigest(direct, digest);
    this.#mergeTexts();
    const read = this.#read(this.#document.json());
    return { ...read, warnings: [...(read.warnings ?? []), ...this.#document.warnings()] };
  }

  /** The result of a collector for all nodes. */
  state(): ReadTree {
    this.#mergeTexts();
    return stateFromJson(this.#schema, this.#document.json(), { target: this.#address, profile: this.#profile });
  }

  #receive(received: Received): void {
    const { path, value } = received;
    const { target } = this.#options;
    if (target !== "" && path.target !== "" && path.target !== target)
      throw new MalformedReply(`the data is for target ${path.target}, not for ${target}`);
    if (value !== undefined) this.#count(value);
    this.#noteKeySpellings(received);
    if (this.#keepsText(received)) return;
    this.#mergeTexts();
    this.#merge(received);
  }

  #noteKeySpellings({ path, hints }: Received): void {
    // One key without its module decides.
    if (this.#keySpellings.has("alone") || path.elem.every(({ key }) => key.size === 0)) return;
    for (const [depth, node] of this.#names.along(path, hints).entries()) {
      for (const key of node.kind === "list" ? node.keys : []) {
        const text = path.elem[depth]?.key.get(key.name);
        if (text !== undefined && isIdentity(key)) this.#keySpellings.add(text.includes(":") ? "qualified" : "alone");
      }
    }
  }

  #count(value: TypedValue): void {
    this.#values += 1;
    this.#bytes += jsonBytesOf(value)?.length ?? 0;
    if (this.#bytes > MAX_REPLY_BYTES) throw configTooLarge(this.#address);
  }

  #keepsText(received: Received): boolean {
    const { path, hints, value } = received;
    const bytes = value?.jsonIetfVal;
    if (this.#texts === undefined || bytes === undefined || path.elem.length > 1 || this.#texts.has("")) return false;
    const [node] = this.#names.along(path, hints);
    const isWhole =
      path.elem.length === 0 ? this.#texts.size === 0 : node?.kind === "container" && !this.#texts.has(node.id);
    if (isWhole) this.#texts.set(node?.id ?? "", { received, bytes });
    return isWhole;
  }

  /** Undefined unless the texts are strict RFC 7951: merging may resolve a name or shape that this pass cannot. */
  #readTexts(texts: ReadonlyMap<string, WholeText>): ConfigRead | undefined {
    const root = texts.get("");
    const text = root
      ? decodeLossy(root.bytes)
      : `{${[...texts].map(([id, { bytes }]) => `"${id}":${decodeLossy(bytes)}`).join(",")}}`;
    try {
      const read = this.#read(text);
      const hasFaults = read.unmanaged?.some(({ reason }) => reason === "unknown-node" || reason === "invalid-value");
      return hasFaults === true ? undefined : read;
    } catch (error) {
      if (isProviderError(error)) return undefined;
      throw error;
    }
  }

  #mergeTexts(): void {
    for (const { received } of this.#texts?.values() ?? []) this.#at(received.path, () => this.#merge(received));
    this.#texts = undefined;
  }

  #merge({ path, hints, value }: Received): void {
    if (value === undefined) this.#document.delete(path, hints);
    else this.#document.update(path, () => jsonOf(value), { ...hints, isIetf: value.jsonIetfVal !== undefined });
  }

  #read(json: JsonValue | string): ConfigRead {
    const context = { target: this.#address, profile: this.#profile, datastore: "running", ...UNKNOWN_EXPLICITNESS };
    const read = withoutState(configFromJson(this.#schema, json, context));
    return this.#keySpellings.size === 1 && this.#keySpellings.has("qualified")
      ? { ...read, qualifiesKeys: true }
      : read;
  }

  /** Locates the errors of `work`. Keys are left out of the path, since some are secrets. */
  #at({ elem }: GnmiPath, work: () => void): void {
    try {
      work();
    } catch (error) {
      if (!(error instanceof MalformedReply)) throw error;
      const problem = `/${elem.map(({ name }) => name).join("/")}: ${error.message}`;
      throw new ProviderError({
        code: ProviderErrorCode.ProtocolError,
        message: `invalid gNMI reply from ${this.#address} at ${deviceText(problem)}`,
        remedy: "try another options.encoding or options.read in the device profile",
      });
    }
  }
}
