/**
 * netconfd (yuma123) leaves a request in its buffer if it arrives in the same read as the client's hello, and handles
 * it only when more input comes. A busy server reads them together however the client spaces them.
 */
import { type XmlElement, xmlElement } from "../../../codec/xml/xml-element.ts";

const BASE = "urn:ietf:params:xml:ns:netconf:base:1.0";
const REPEAT_MS = 250;
const MAX_REPEATS = 40;

function element(name: string, ...children: readonly XmlElement[]): XmlElement {
  return xmlElement({ namespace: BASE, name, children });
}

/** An empty filter selects nothing (RFC 6241, 6.4.2). */
const READ_NOTHING = element("get-config", element("source", element("running")), element("filter"));

/** On netconfd, repeats a harmless request until the first one is answered. Other servers are sent nothing. */
export async function wakeNetconfd(
  capabilities: readonly string[],
  request: (body: XmlElement) => Promise<unknown>,
): Promise<void> {
  if (!capabilities.some((uri) => uri.startsWith("http://netconfcentral.org/ns/yuma"))) return;
  // A refusal is an answer too, and the next request reports a lost session.
  const send = (): Promise<unknown> => request(READ_NOTHING).catch(() => undefined);
  let repeats = 0;
  const timer = setInterval(() => {
    repeats += 1;
    if (repeats <= MAX_REPEATS) void send();
  }, REPEAT_MS);
  await send();
  clearInterval(timer);
}
