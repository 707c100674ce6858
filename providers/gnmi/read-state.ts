/** Reads operational state with Get, or with Subscribe ONCE if the profile reads that way. */
import type { ReadTree } from "../../codec/data-scope.ts";
import { gnmiPatternElem } from "../../codec/path/gnmi-path.ts";
import { type PathPattern, type PatternStep, isWildcard, patternSteps } from "../../model/paths/path-pattern.ts";
import type { Schema } from "../../model/schema.ts";
import { replyTimeouts } from "../../plan/device/profile/write-rules.ts";
import type { Notification, Path } from "../../proto/gnmi.ts";
import { grpcStatusOf } from "../transport/grpc-error.ts";
import { ConfigCollector } from "./decode/config-collector.ts";
import { type GnmiSession, lacksGet, pathStyle, readEncoding, requestPath } from "./gnmi-session.ts";
import { subscribeOnce } from "./subscriptions.ts";

export async function readState(session: GnmiSession, schema: Schema, path: PathPattern): Promise<ReadTree> {
  const steps = patternSteps(schema, path);
  const collector = new ConfigCollector(schema, session.profile, session.client.address, "all");
  const subscribe = (): AsyncIterable<Notification> => subscribeOnce(session, [wirePath(session, schema, steps)]);
  const notifications =
    session.options.read === "subscribe"
      ? subscribe()
      : await get(session, schema, steps).catch((error: unknown) => {
          if (lacksGet(session, error)) return subscribe();
          throw error;
        });
  for await (const notification of notifications) collector.add(notification, steps.at(-1)?.node);
  return collector.state();
}

async function get(
  session: GnmiSession,
  schema: Schema,
  steps: readonly PatternStep[],
): Promise<readonly Notification[]> {
  const request = { path: [wirePath(session, schema, steps)], type: "ALL", encoding: readEncoding(session) } as const;
  const wildcard = steps.findIndex(isWildcard);
  const emptyStatuses = wildcard > 0 ? ["NOT_FOUND", "INVALID_ARGUMENT", "UNIMPLEMENTED"] : ["NOT_FOUND"];
  const notifications = await session.client
    .get(request, replyTimeouts(session.profile).readMs)
    .catch((error: unknown) => {
      if (emptyStatuses.includes(grpcStatusOf(error) ?? "")) return [];
      throw error;
    });
  // A server without wildcards refuses one or, as ygot does by default, finds no entry named `*`.
  const isEmpty = notifications.every(({ update = [] }) => update.length === 0);
  return isEmpty && wildcard > 0 ? get(session, schema, steps.slice(0, wildcard)) : notifications;
}

function wirePath({ options }: GnmiSession, schema: Schema, steps: readonly PatternStep[]): Path {
  return requestPath(
    options,
    steps.map((step) => gnmiPatternElem(schema, step, pathStyle(options))),
  );
}
