/** Subscribe ONCE as a way to read the configuration, and ON_CHANGE to learn of changes. */
import { formatGnmiPath } from "../../codec/path/gnmi-path-text.ts";
import type { Schema } from "../../model/schema.ts";
import { exclusionsOf, managedRoots } from "../../plan/device/scope/managed-scope.ts";
import type { Notification, Path } from "../../proto/gnmi.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import type { RawRead } from "../read.ts";
import type { ConfigEvent } from "../subscribe.ts";
import { fromWirePath } from "./client/wire-path.ts";
import { ConfigCollector } from "./decode/config-collector.ts";
import { NodeNames } from "../../codec/gnmi/node-names.ts";
import { type GnmiSession, readEncoding, selectionPath } from "./gnmi-session.ts";

export async function readBySubscription(session: GnmiSession, schema: Schema): Promise<RawRead> {
  const { client, profile } = session;
  const collector = new ConfigCollector(schema, profile, client.address);
  for await (const update of subscribeOnce(session, managedPaths(session, schema))) collector.add(update);
  if (collector.hasValues) return collector.raw();
  // A subscription to a path that the server does not know is valid and yields nothing.
  throw new ProviderError({
    code: ProviderErrorCode.ProtocolError,
    message: `gNMI Subscribe on ${client.address} returned no data`,
    remedy: `check options.origin, options.target and options.encoding in profile ${profile.name}`,
  });
}

/** Only the sync response proves that the read is complete. */
export async function* subscribeOnce(session: GnmiSession, paths: readonly Path[]): AsyncGenerator<Notification> {
  const list = {
    mode: "ONCE",
    subscription: paths.map((path) => ({ path })),
    encoding: readEncoding(session),
  } as const;
  for await (const { update, syncResponse } of session.client.subscribe(list)) {
    if (update !== undefined) yield update;
    if (syncResponse === true) return;
  }
  throw ended(session, "before its sync response, so the data is incomplete");
}

export async function* watchConfig(session: GnmiSession, schema: Schema): AsyncGenerator<ConfigEvent, never> {
  const names = new NodeNames(schema, managedRoots(schema, session.profile));
  const exclusionOf = exclusionsOf(session.profile);
  const subscription = managedPaths(session, schema).map((path) => ({ path, mode: "ON_CHANGE" as const }));
  const list = { mode: "STREAM", subscription, encoding: readEncoding(session), updatesOnly: true } as const;
  let isSubscribed = false;
  for await (const { update, syncResponse } of session.client.subscribe(list)) {
    if (syncResponse === true && !isSubscribed) {
      isSubscribed = true;
      yield { kind: "subscribed" };
    }
    // A server that ignores updates_only sends all current values first.
    if (update === undefined || !isSubscribed) continue;
    const paths = [...(update.delete ?? []), ...(update.update ?? []).map(({ path }) => path)]
      .map((path) => fromWirePath(update.prefix, path))
      .filter((path) => {
        const nodes = names.along(path, path);
        return nodes.length === path.elem.length && nodes.every((node) => node.config && !exclusionOf(node));
      });
    if (paths.length > 0) yield { kind: "changed", paths: paths.map(formatGnmiPath) };
  }
  throw ended(session, "and reports no more changes");
}

function managedPaths({ profile, options }: GnmiSession, schema: Schema): readonly Path[] {
  return managedRoots(schema, profile).map((node) => selectionPath(schema, options, node));
}

function ended({ client }: GnmiSession, consequence: string): ProviderError {
  return new ProviderError({
    code: ProviderErrorCode.Unreachable,
    message: `gNMI Subscribe on ${client.address} ended ${consequence}`,
  });
}
