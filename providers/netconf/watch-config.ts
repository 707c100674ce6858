/** Configuration changes from the NETCONF event stream (RFC 5277, RFC 6470). */
import { EventEmitter, on } from "node:events";
import { notificationNamespace } from "../../codec/netconf/namespaces.ts";
import { type XmlElement, childElements, textOf, xmlElement } from "../../codec/xml/xml-element.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import type { ConfigEvent } from "../subscribe.ts";
import type { NetconfSession } from "./client/netconf-session.ts";
import { RpcEffect } from "./client/rejection.ts";

const CAPABILITY = "urn:ietf:params:netconf:capability:notification:";

/** `source` emits the session's notifications as `message`. */
export async function* watchConfig(session: NetconfSession, source: EventEmitter): AsyncGenerator<ConfigEvent> {
  if (![...session.capabilities.uris].some((uri) => uri.startsWith(CAPABILITY)))
    throw new ProviderError({
      code: ProviderErrorCode.CapabilityMissing,
      message: `${session.target} does not advertise the :notification capability`,
    });
  const queue = new EventEmitter();
  const messages = on(queue, "message") as AsyncIterable<[ConfigEvent | ProviderError]>;
  const completed = new ProviderError({
    code: ProviderErrorCode.Unreachable,
    message: `${session.target} ended the subscription`,
  });
  let isSubscribed = false;
  source.on("message", (message: XmlElement) => {
    // Earlier changes would pile up, and `subscribed` covers them.
    const change = isSubscribed ? configChange(message) : undefined;
    if (change !== undefined) queue.emit("message", change);
    if (named(message, "notificationComplete").length > 0) queue.emit("message", completed);
  });
  void session.ended.then((error) => queue.emit("message", error));
  // No filter: it is one less thing for a device to refuse, and the stream is quiet.
  const body = xmlElement({ namespace: notificationNamespace, name: "create-subscription" });
  await session.request({ body, effect: RpcEffect.None, expects: "data" });
  isSubscribed = true;
  yield { kind: "subscribed" };
  for await (const [message] of messages) {
    if (message instanceof ProviderError) throw message;
    yield message;
  }
}

/** Elements are matched by name alone: a needless check costs less than a missed change. */
export function configChange(notification: XmlElement): ConfigEvent | undefined {
  const [change] = named(notification, "netconf-config-change");
  if (change !== undefined && !["startup", "candidate"].includes(texts(change, "datastore")[0] ?? "running")) {
    const [user = ""] = named(change, "changed-by").flatMap((by) => texts(by, "username"));
    const paths = named(change, "edit").flatMap((edit) => texts(edit, "target"));
    return { kind: "changed", paths, ...(user !== "" && { user }) };
  }
  const events = named(notification, "netconf-confirmed-commit").flatMap((commit) => texts(commit, "confirm-event"));
  return events.includes("cancel") || events.includes("timeout") ? { kind: "changed", paths: [] } : undefined;
}

function named(parent: XmlElement, name: string): readonly XmlElement[] {
  return childElements(parent).filter((child) => child.name === name);
}

function texts(parent: XmlElement, name: string): readonly string[] {
  return named(parent, name).map((child) => textOf(child).trim());
}
