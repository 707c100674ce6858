/** The four RPCs of gNMI on one channel. Knows no schema. */
import { status as Status } from "@grpc/grpc-js";
import { formatGnmiPath } from "../../../codec/path/gnmi-path-text.ts";
import type { ReplyTimeouts } from "../../../plan/device/profile/write-rules.ts";
import {
  type CapabilityResponse,
  type EmbeddedError,
  type GetRequest,
  type GetResponse,
  type Notification,
  type SetRequest,
  type SubscribeResponse,
  type SubscriptionList,
  gnmiService,
} from "../../../proto/gnmi.ts";
import { RpcEffect } from "../../transport/classify-error.ts";
import type { GrpcChannel } from "../../transport/grpc-channel.ts";
import type { GrpcStatus } from "../../transport/grpc-error.ts";
import { countUpdates } from "./count-updates.ts";
import { fromWirePath } from "./wire-path.ts";

export interface GnmiClientOptions {
  readonly timeouts: ReplyTimeouts;
  /** Sent in the prefix of every request; empty for none. */
  readonly target: string;
}

export class GnmiClient {
  /** `host:port`. */
  readonly address: string;
  readonly #channel: GrpcChannel;
  readonly #timeouts: ReplyTimeouts;
  readonly #prefix: Pick<GetRequest, "prefix">;

  constructor(channel: GrpcChannel, { timeouts, target }: GnmiClientOptions) {
    this.address = channel.target;
    this.#channel = channel;
    this.#timeouts = timeouts;
    this.#prefix = target === "" ? {} : { prefix: { target } };
  }

  capabilities(): Promise<CapabilityResponse> {
    const call = { name: "gNMI Capabilities", timeoutMs: this.#timeouts.requestMs };
    return this.#channel.unary(gnmiService().Capabilities, {}, call);
  }

  async get(request: GetRequest, timeoutMs = this.#timeouts.readMs): Promise<readonly Notification[]> {
    const paths = (request.path ?? []).map((path) => formatGnmiPath(fromWirePath({}, path)));
    const response = await this.#channel.unary(
      { ...gnmiService().Get, responseDeserialize: decodeGetResponse },
      { ...this.#prefix, ...request },
      {
        name: `gNMI Get ${paths.join(", ")}`,
        timeoutMs,
        failureIn: ({ error }) => embeddedFailure([error]),
      },
    );
    return response.notification ?? [];
  }

  /** `secrets` are the clear-text secrets in the request, which no error repeats. */
  async set(request: SetRequest, secrets: readonly string[] = []): Promise<void> {
    await this.#channel.unary(
      gnmiService().Set,
      { ...this.#prefix, ...request },
      {
        name: "gNMI Set",
        timeoutMs: this.#timeouts.commitMs,
        effect: RpcEffect.MayChange,
        secrets,
        failureIn: ({ message, response = [] }) => embeddedFailure([message, ...response.map((each) => each.message)]),
      },
    );
  }

  /** The read time-out and the size limit apply until `syncResponse`. */
  subscribe(list: SubscriptionList): AsyncIterable<SubscribeResponse> {
    return this.#channel.stream(
      gnmiService().Subscribe,
      { subscribe: { ...this.#prefix, ...list } },
      {
        name: "gNMI Subscribe",
        timeoutMs: this.#timeouts.readMs,
        failureIn: ({ error }) => embeddedFailure([error]),
        endsLimits: ({ syncResponse }) => syncResponse === true,
      },
    );
  }
}

const MAX_UPDATES = 500_000;

function decodeGetResponse(bytes: Buffer): GetResponse {
  if (countUpdates(bytes) <= MAX_UPDATES) return gnmiService().Get.responseDeserialize(bytes);
  const message = `the reply is too large, with more than ${String(MAX_UPDATES)} updates; try another options.encoding`;
  return { error: { code: Status.RESOURCE_EXHAUSTED, message } };
}

/** IOS-XR sends an error with code 0 beside every success. */
function embeddedFailure(errors: readonly (EmbeddedError | undefined)[]): GrpcStatus | undefined {
  const { code, message = "" } = errors.find((error) => Boolean(error?.code)) ?? {};
  return code === undefined ? undefined : { code, details: message };
}
