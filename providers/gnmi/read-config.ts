/** Reads the configuration with Get: from the root, or in parts if the root is refused or too large. */
import type { ContainerSchema, DataSchemaNode, Schema } from "../../model/schema.ts";
import { managedRoots } from "../../plan/device/scope/managed-scope.ts";
import { replyTimeouts } from "../../plan/device/profile/write-rules.ts";
import type { Notification } from "../../proto/gnmi.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../error.ts";
import type { RawRead } from "../read.ts";
import { isOverloaded } from "../transport/classify-error.ts";
import { grpcStatusOf } from "../transport/grpc-error.ts";
import { ConfigCollector } from "./decode/config-collector.ts";
import { type GnmiSession, lacksGet, readEncoding, selectionPath } from "./gnmi-session.ts";
import { readBySubscription } from "./subscriptions.ts";

export function readByGet(session: GnmiSession, schema: Schema): Promise<RawRead> {
  return new GetReader(session, schema).read().catch((error: unknown) => {
    if (lacksGet(session, error)) return readBySubscription(session, schema);
    throw error;
  });
}

class GetReader {
  readonly #session: GnmiSession;
  readonly #schema: Schema;
  readonly #collector: ConfigCollector;
  /** All parts share one read time-out, which bounds the time between the first and the last. */
  readonly #deadline: number;
  /** Scalar values cannot spell an empty configuration, so with them a notification without updates stands for `{}`. */
  #statedEmpty = false;

  constructor(session: GnmiSession, schema: Schema) {
    this.#session = session;
    this.#schema = schema;
    this.#collector = new ConfigCollector(schema, session.profile, session.client.address);
    this.#deadline = performance.now() + replyTimeouts(session.profile).readMs;
  }

  async read(): Promise<RawRead> {
    const { client, options, profile } = this.#session;
    if (options.read === "root") await this.#readRoot();
    if (!this.#collector.hasValues) await this.#readEach(managedRoots(this.#schema, profile));
    if (this.#collector.hasValues || this.#statedEmpty) return this.#collector.raw();
    throw new ProviderError({
      code: ProviderErrorCode.ProtocolError,
      message: `gNMI Get on ${client.address} returned no data for any top-level node`,
      remedy: `check the user's permissions, and managedModules, options.origin and options.target in profile ${profile.name}`,
    });
  }

  async #readRoot(): Promise<void> {
    const notifications = await this.#get(undefined).catch((error: unknown) => {
      if (isTooLarge(error) || isRefusal(error) || grpcStatusOf(error) === "INTERNAL") return [];
      throw error;
    });
    this.#collect(notifications, undefined);
  }

  async #readEach(nodes: readonly DataSchemaNode[]): Promise<void> {
    for (const node of nodes) {
      const notifications = await this.#get(node).catch(async (error: unknown) => {
        if (isTooLarge(error) && node.kind === "container") await this.#split(node, error);
        else if (grpcStatusOf(error) !== "NOT_FOUND") throw this.#withRemedy(error, node);
        return [];
      });
      this.#collect(notifications, node);
    }
  }

  async #split(container: ContainerSchema, tooLarge: unknown): Promise<void> {
    const before = this.#collector.values;
    await this.#readEach([...container.children.values()].filter(({ config }) => config));
    // The container has data, so its children cannot all be empty. Some servers find nothing at a list without keys.
    const hasConfig = this.#session.options.dataType !== "all" && exceedsLimit(tooLarge);
    if (hasConfig && this.#collector.values === before) throw tooLarge;
  }

  #get(node: DataSchemaNode | undefined): Promise<readonly Notification[]> {
    const { client, options } = this.#session;
    const path = [selectionPath(this.#schema, options, node)];
    const type = options.dataType === "all" ? "ALL" : "CONFIG";
    const timeoutMs = Math.max(1, this.#deadline - performance.now());
    return client.get({ path, type, encoding: readEncoding(this.#session) }, timeoutMs);
  }

  #collect(notifications: readonly Notification[], node: DataSchemaNode | undefined): void {
    for (const notification of notifications) {
      this.#statedEmpty ||= readEncoding(this.#session) === "PROTO" && (notification.update ?? []).length === 0;
      this.#collector.add(notification, node);
    }
  }

  #withRemedy(error: unknown, node: DataSchemaNode): unknown {
    if (!isRefusal(error) || lacksGet(this.#session, error)) return error;
    const { code, message, reports } = error;
    const subscribe =
      grpcStatusOf(error) === "UNIMPLEMENTED"
        ? "if the device has no Get, set --provider-option read=subscribe; otherwise "
        : "";
    const remedy = `${subscribe}check options.origin, options.encoding and options.dataType in profile ${this.#session.profile.name}, or add ${node.module} to its unmanagedModules`;
    return new ProviderError({ code, message, reports, remedy });
  }
}

function isRefusal(error: unknown): error is ProviderError {
  return isProviderError(error) && error.code === ProviderErrorCode.DeviceRejected;
}

function isTooLarge(error: unknown): boolean {
  if (!isProviderError(error) || grpcStatusOf(error) !== "RESOURCE_EXHAUSTED") return exceedsLimit(error);
  return !error.reports.some(({ message = "" }) => isOverloaded(message));
}

function exceedsLimit(error: unknown): error is ProviderError {
  return isProviderError(error) && error.code === ProviderErrorCode.LimitExceeded;
}
