/** The NETCONF event stream of one session (RFC 5277), with netconf-config-change (RFC 6470). No replay and no filters. */
import { notificationNamespace } from "../../../codec/netconf/namespaces.ts";
import { type XmlElement, childElements, textOf, xmlElement, xmlTextElement } from "../../../codec/xml/xml-element.ts";
import type { DeviceEvent } from "../../device-event.ts";
import type { Device } from "../../device.ts";
import { type RpcError, protocolError } from "../../rpc-error.ts";

const CAPABILITY = "urn:ietf:params:netconf:capability:notification:1.0";
const namespace = "urn:ietf:params:xml:ns:yang:ietf-netconf-notifications";

export class EventStream {
  readonly #device: Device;
  readonly #send: (notification: XmlElement) => void;
  readonly #closed: AbortSignal;
  #isSubscribed = false;

  constructor(device: Device, send: (notification: XmlElement) => void, closed: AbortSignal) {
    this.#device = device;
    this.#send = send;
    this.#closed = closed;
  }

  handles({ name, namespace: space }: XmlElement): boolean {
    return (
      space === notificationNamespace &&
      name === "create-subscription" &&
      this.#device.capabilities.includes(CAPABILITY)
    );
  }

  subscribe(operation: XmlElement): readonly RpcError[] {
    if (this.#isSubscribed) return [protocolError("operation-failed", "this session already has a subscription")];
    const other = childElements(operation).find(
      (child) => child.name !== "stream" || textOf(child).trim() !== "NETCONF",
    );
    if (other !== undefined) return [protocolError("operation-failed", `this ${other.name} is not supported`)];
    this.#isSubscribed = true;
    const unsubscribe = this.#device.subscribe((event) => {
      if (event.kind !== "confirm" && !this.#closed.aborted) this.#send(this.#notificationOf(event));
    });
    this.#closed.addEventListener("abort", unsubscribe);
    return [];
  }

  #notificationOf({ kind, at, session }: DeviceEvent): XmlElement {
    const leaf = (name: string, text: string): XmlElement => xmlTextElement({ namespace, name }, text);
    const user = this.#device.sessions().find(({ id }) => id === session)?.user;
    const by =
      user === undefined ? [leaf("server", "")] : [leaf("username", user), leaf("session-id", String(session))];
    const content = [
      xmlElement({ namespace, name: "changed-by", children: by }),
      leaf("datastore", kind === "save" ? "startup" : "running"),
    ];
    return xmlElement({
      namespace: notificationNamespace,
      name: "notification",
      children: [
        xmlTextElement({ namespace: notificationNamespace, name: "eventTime" }, new Date(at).toISOString()),
        xmlElement({ namespace, name: "netconf-config-change", children: content }),
      ],
    });
  }
}
