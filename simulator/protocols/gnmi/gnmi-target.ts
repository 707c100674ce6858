/** What the gNMI RPCs do on the device, without gRPC. Methods throw Refusal. */
import { isDeepStrictEqual } from "node:util";
import { type DataTree, emptyTree } from "../../../model/tree.ts";
import {
  type CapabilityResponse,
  type Commit,
  type Encoding,
  type GetRequest,
  type GetResponse,
  type Notification,
  type Path,
  type SetRequest,
  type SetResponse,
  type SubscriptionList,
  type Update,
  gnmiService,
} from "../../../proto/gnmi.ts";
import { reported } from "../../datastore/with-defaults.ts";
import type { Device } from "../../device.ts";
import type { Fault } from "../../faults/faults.ts";
import type { RpcError } from "../../rpc-error.ts";
import type { GnmiServerOptions } from "./options.ts";
import { selectionOf } from "./selection.ts";
import { setEdits } from "./set-edits.ts";
import { Refusal } from "./status.ts";
import { updatesOf } from "./updates.ts";

const DEFAULT_ROLLBACK = { seconds: "600", nanos: 0 };

export class GnmiTarget {
  readonly #device: Device;
  readonly #options: GnmiServerOptions;

  constructor(device: Device, options: GnmiServerOptions) {
    this.#device = device;
    this.#options = options;
  }

  capabilities(): CapabilityResponse {
    const { encodings, modelNames } = this.#options;
    const supportedModels = this.#device.library.modules.map(({ name, namespace, revision = "" }) => ({
      name: modelNames === "plain" ? name : `${namespace}:${name}`,
      organization: "Tenure simulator",
      version: revision,
    }));
    return { gnmiVersion: "0.10.0", supportedEncodings: encodings, supportedModels };
  }

  get(request: GetRequest, faults: readonly Fault[]): GetResponse {
    const tree = this.#device.read("running", faults);
    const notification = (request.path ?? [{}]).map((path) =>
      notificationOf(request.prefix, { update: this.#getPath(tree, request, path) }),
    );
    const limit = this.#options.maxReplyBytes;
    if (limit !== undefined && gnmiService().Get.responseSerialize({ notification }).length > limit)
      throw new Refusal("too-big", `the reply is larger than ${String(limit)} bytes`);
    return { notification };
  }

  /** The commit-confirmed extension of a request, unless this server ignores it. */
  commitOf({ extension = [] }: SetRequest): Commit | undefined {
    return this.#options.commitConfirmed === "ignored" ? undefined : extension.find(({ commit }) => commit)?.commit;
  }

  set(request: SetRequest, faults: readonly Fault[]): readonly RpcError[] {
    for (const { val } of [...(request.replace ?? []), ...(request.update ?? [])]) {
      if (val?.jsonVal ?? val?.jsonIetfVal) this.#checkEncoding(val.jsonVal ? "JSON" : "JSON_IETF");
    }
    const edits = setEdits(this.#device, this.#options, request);
    const extension = this.commitOf(request);
    if (extension === undefined) return this.#device.write({ edits }, faults);
    const { id = "", commit, confirm, cancel } = extension;
    if (id === "") throw new Refusal("invalid-value", "a commit needs an id");
    if (commit !== undefined) {
      const { seconds = "0", nanos = 0 } = commit.rollbackDuration ?? DEFAULT_ROLLBACK;
      return this.#device.write({ edits, confirmed: { id, timeoutMs: Number(seconds) * 1000 + nanos / 1e6 } }, faults);
    }
    if ((confirm ?? cancel) === undefined) throw new Refusal("operation-not-supported", "unsupported commit action");
    if (this.#device.datastores.pending === undefined) throw new Refusal("in-use", "no commit is pending");
    return confirm === undefined ? this.#device.cancel(id) : this.#device.confirm(id);
  }

  /** The leafs of a configuration that a subscription covers. */
  subscribed(
    tree: DataTree,
    { prefix, subscription = [], mode, encoding = "JSON" }: SubscriptionList,
  ): readonly Update[] {
    this.#checkEncoding(encoding);
    if (subscription.length === 0) throw new Refusal("invalid-value", "the request has no subscription");
    if (mode === "POLL" || (mode !== "ONCE" && subscription.some((each) => each.mode === "SAMPLE")))
      throw new Refusal("operation-not-supported", "only ONCE and ON_CHANGE are supported");
    const shown = mode === "ONCE" ? this.#device.withState(this.#shown(tree)) : this.#shown(tree);
    return subscription.flatMap(({ path }) =>
      updatesOf(shown, selectionOf(tree.schema, this.#options, prefix, path), { encoding, replies: "leaves" }),
    );
  }

  #getPath(tree: DataTree, { prefix, type = "ALL", encoding = "JSON" }: GetRequest, path: Path): readonly Update[] {
    const { replies, rootGet, state } = this.#options;
    this.#checkEncoding(encoding);
    const elem = [...(prefix?.elem ?? []), ...(path.elem ?? [])];
    const fixed = type === "CONFIG" ? undefined : state[elem.map(({ name = "" }) => `/${name}`).join("")];
    if (fixed !== undefined) return [{ path: { elem }, val: { jsonIetfVal: Buffer.from(JSON.stringify(fixed)) } }];
    const selection = selectionOf(tree.schema, this.#options, prefix, path);
    if (elem.length === 0 && rootGet === "refused") throw new Refusal("invalid-value", "the root cannot be read");
    const config = type === "ALL" || type === "CONFIG" ? this.#shown(tree) : emptyTree(tree.schema);
    const shown = type === "CONFIG" ? config : this.#device.withState(config);
    const updates = updatesOf(shown, selection, { encoding, replies: shown.roots.size === 0 ? "subtree" : replies });
    if (updates.length === 0 && elem.length > 0) throw new Refusal("data-missing", "no data at this path");
    return updates;
  }

  #shown(tree: DataTree): DataTree {
    return reported(tree, this.#device.offer.withDefaults.basicMode);
  }

  #checkEncoding(encoding: Encoding): void {
    if (!this.#options.encodings.some((each) => each === encoding))
      throw new Refusal("operation-not-supported", `unsupported encoding ${encoding}`);
  }
}

const timestamp = (): string => `${String(Date.now())}000000`;

/** A reply repeats the target of its request (gNMI 2.2.2.1). */
export function notificationOf({ target = "" }: Path = {}, content: Notification): Notification {
  return { timestamp: timestamp(), ...(target === "" ? {} : { prefix: { target } }), ...content };
}

export function setResponse({ prefix, delete: deletes = [], replace = [], update = [] }: SetRequest): SetResponse {
  const response = [
    ...deletes.map((path) => ({ path, op: "DELETE" }) as const),
    ...replace.map(({ path = {} }) => ({ path, op: "REPLACE" }) as const),
    ...update.map(({ path = {} }) => ({ path, op: "UPDATE" }) as const),
  ];
  return { ...(prefix && { prefix }), response, timestamp: timestamp() };
}

/** Undefined if nothing changed. */
export function changesBetween(before: readonly Update[], after: readonly Update[]): Notification | undefined {
  const gone = new Map(before.map((each) => [JSON.stringify(each.path), each]));
  const update = after.filter((each) => !isDeepStrictEqual(each, gone.get(JSON.stringify(each.path))));
  for (const { path } of after) gone.delete(JSON.stringify(path));
  return update.length + gone.size === 0
    ? undefined
    : { update, delete: [...gone.values()].map(({ path = {} }) => path) };
}
