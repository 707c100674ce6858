import { type FrameResult, type Framing, FrameDecoder, encodeMessage } from "../../../codec/netconf/framing.ts";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import { decodeUtf8, parseXml } from "../../../codec/xml/read-xml.ts";
import {
  type XmlElement,
  attributeValue,
  childElements,
  findChild,
  findChildren,
  textOf,
  xmlElement,
  xmlTextElement,
} from "../../../codec/xml/xml-element.ts";
import type { Device } from "../../device.ts";
import type { Handled, RequestGate } from "../../faults/request-gate.ts";
import { type WrittenData, openElement, withContent } from "./config-text.ts";
import { commitResults, withBasePrefix } from "./dialect.ts";
import { EventStream } from "./event-stream.ts";
import { executeRequest, roleOf } from "./execute-request.ts";
import { baseCapability, baseNamespace, type SessionId } from "./netconf-names.ts";
import { readRequest } from "./protocol-request.ts";
import { type RpcError, applicationError, protocolError, rpcErrorToXml } from "../../rpc-error.ts";

/** The transport below a session. */
export interface SessionWire {
  readonly write: (bytes: Uint8Array) => void;
  /** Ends it after everything written has gone out. */
  readonly end: () => void;
  /** Cuts it off. */
  readonly drop: () => void;
}

export interface SessionOptions {
  readonly device: Device;
  readonly requests: RequestGate;
  readonly wire: SessionWire;
  readonly user: string;
  /** Cuts replies into chunks of at most so many octets, where chunks are used. */
  readonly maxChunkBytes: number | undefined;
}

/**
 * The server's side of one NETCONF session: hellos, framing, replies with the attributes of their request (RFC 6241, sections 4 and 8.1),
 * one operation after the other.
 */
export class NetconfServerSession {
  readonly #options: SessionOptions;
  readonly #id: SessionId;
  readonly #decoder = new FrameDecoder({ maxMessageBytes: 64 * 1024 * 1024 });
  readonly #closed = new AbortController();
  readonly #events: EventStream;
  #framing: Framing = "end-of-message";
  #greeted: "yes" | "no" = "no";
  #work: Promise<void> = Promise.resolve();

  /** Says hello at once. `receive` and `transportClosed` have to be called as the transport has something to say. */
  constructor(options: SessionOptions) {
    this.#options = options;
    const { device, wire, user } = options;
    this.#events = new EventStream(device, (notification) => this.#send(notification), this.#closed.signal);
    this.#id = device.open({
      user,
      end: () => {
        this.#closed.abort();
        wire.drop();
      },
    });
    this.#send(helloElement(device.capabilities, this.#id));
  }

  receive(bytes: Uint8Array): void {
    if (this.#closed.signal.aborted) return;
    this.#decoder.push(bytes);
    for (let frame = this.#next(); frame.kind !== "incomplete"; frame = this.#next()) {
      if (frame.kind !== "message") {
        this.#end("drop");
        return;
      }
      const message = frame.bytes;
      // The framing changes with the client's hello, before the next message is cut out.
      if (this.#greeted === "no") this.#greet(message);
      else
        this.#work = this.#work
          .then(() => this.#receiveMessage(message))
          .catch((error: unknown) => this.#broken(error));
    }
  }

  transportClosed(): void {
    this.#closed.abort();
    this.#options.device.close(this.#id);
  }

  #next(): FrameResult {
    return this.#closed.signal.aborted ? { kind: "incomplete" } : this.#decoder.next();
  }

  /** RFC 6241, section 8.1: a client that names a session id, or shares no base version, has no session. */
  #greet(message: Uint8Array): void {
    const hello = readMessage(message);
    const list = hello === undefined ? undefined : findChild(hello, baseNamespace, "capabilities");
    const isHello = hello?.namespace === baseNamespace && hello.name === "hello";
    if (!isHello || list === undefined || findChild(hello, baseNamespace, "session-id") !== undefined) {
      this.#end("drop");
      return;
    }
    const theirs = findChildren(list, baseNamespace, "capability").map((each) => textOf(each).trim());
    const { bases } = this.#options.device.offer;
    const common = bases.filter((base) => theirs.includes(baseCapability[base]));
    if (common.length === 0) {
      this.#end("drop");
      return;
    }
    this.#greeted = "yes";
    if (common.includes("1.1")) {
      this.#framing = "chunked";
      this.#decoder.useChunked();
    }
  }

  async #receiveMessage(message: Uint8Array): Promise<void> {
    if (this.#closed.signal.aborted) return;
    const rpc = readMessage(message);
    if (rpc?.namespace !== baseNamespace || rpc.name !== "rpc") {
      // There is no message-id to answer with (RFC 6241, appendix A, malformed-message).
      if (this.#framing === "chunked") {
        const error = { ...protocolError("malformed-message", "the message is not an rpc"), type: "rpc" } as const;
        this.#send(replyElement([], [rpcErrorToXml(this.#options.device.schema, error)]));
      }
      this.#end("end");
      return;
    }
    const [operation, second] = childElements(rpc);
    const problem = envelopeProblem(rpc, operation, second);
    if (operation === undefined || problem !== undefined) {
      const error = problem ?? protocolError("missing-element", "the rpc has no operation");
      this.#reply(rpc, [], { errors: [error] });
      return;
    }
    await this.#answer(rpc, operation);
  }

  async #answer(rpc: XmlElement, operation: XmlElement): Promise<void> {
    const { device, requests } = this.#options;
    const read = this.#events.handles(operation)
      ? ({ kind: "subscribe" } as const)
      : readRequest(operation, device.offer);
    const served = await requests.serve(
      {
        protocol: "netconf",
        session: this.#id,
        operation: operation.name,
        role: read.kind === "request" ? roleOf(device, read.request) : undefined,
        ...addressOf(operation),
        refusal: read.kind === "refused" ? read.error : undefined,
        signal: this.#closed.signal,
      },
      (faults) => {
        if (read.kind === "request") return executeRequest(device, this.#id, read.request, faults);
        return { errors: read.kind === "subscribe" ? this.#events.subscribe(operation) : [read.error] };
      },
    );
    if (served.kind === "drop") this.#end("drop");
    if (served.kind !== "reply") return;
    this.#reply(rpc, served.warnings, served);
    if (operation.name === "close-session" && served.errors.length === 0) this.#end("end");
  }

  #reply(rpc: XmlElement, warnings: readonly string[], { errors, value }: Handled<XmlElement | WrittenData>): void {
    const { schema, offer } = this.#options.device;
    const all = [
      ...warnings.map((text) => applicationError("operation-failed", text, { severity: "warning" })),
      ...errors,
    ];
    const element = value?.kind === "written" ? openElement(baseNamespace, "data") : value;
    const content = errors.length > 0 ? [] : [element ?? xmlElement({ namespace: baseNamespace, name: "ok" })];
    const messages = all.map((error) => rpcErrorToXml(schema, error));
    const operation = childElements(rpc)[0]?.name ?? "";
    const encloses = offer.dialect.commitResults === true && ["commit", "validate"].includes(operation);
    const before = encloses ? [commitResults(operation, messages, errors.length > 0 ? "failed" : "ok")] : messages;
    const data = errors.length === 0 && value?.kind === "written" ? value : undefined;
    this.#send(replyElement(rpc.attributes, [...before, ...content]), data);
  }

  /** `data` goes into the last child of the element. */
  #send(element: XmlElement, data?: WrittenData): void {
    const { prefix, prolog = "", lineFeedAfterMarker = false } = this.#options.device.offer.dialect;
    const text = formatXml(prefix === undefined ? element : withBasePrefix(element, prefix));
    if (text.kind === "failed") throw new TypeError(`a message cannot be written: ${text.error.message}`);
    const { maxChunkBytes, wire } = this.#options;
    const framed = encodeMessage(
      prolog + (data === undefined ? text.value : withContent(text.value, 2, data.text)),
      this.#framing,
      maxChunkBytes === undefined ? {} : { maxChunkBytes },
    );
    if (framed.kind === "refused") throw new TypeError(`a message cannot be framed: ${framed.reason}`);
    wire.write(framed.bytes);
    if (lineFeedAfterMarker && this.#framing === "end-of-message") wire.write(Buffer.from("\n"));
  }

  /** A fault of the simulator itself: the client must not wait for an answer, and somebody has to see it. */
  #broken(error: unknown): void {
    process.emitWarning(error instanceof Error ? error : String(error));
    this.#end("drop");
  }

  #end(how: "end" | "drop"): void {
    this.#closed.abort();
    this.#options.device.close(this.#id);
    this.#options.wire[how]();
  }
}

function envelopeProblem(
  rpc: XmlElement,
  operation: XmlElement | undefined,
  second: XmlElement | undefined,
): RpcError | undefined {
  if (attributeValue(rpc, "", "message-id") === undefined) {
    return {
      ...protocolError("missing-attribute", "the rpc has no message-id", {
        info: [
          { name: "bad-attribute", text: "message-id" },
          { name: "bad-element", text: "rpc" },
        ],
      }),
      type: "rpc",
    };
  }
  if (operation !== undefined && second !== undefined) {
    const info = [{ name: "bad-element", text: second.name }];
    return protocolError("bad-element", "the rpc has more than one operation", { info });
  }
  return undefined;
}

function addressOf(operation: XmlElement): {
  readonly datastore: string | undefined;
  readonly persist: string | undefined;
  readonly persistId: string | undefined;
} {
  const child = (name: string): XmlElement | undefined => childElements(operation).find((each) => each.name === name);
  const place = child("target") ?? child("source");
  const text = (name: string): string | undefined => {
    const element = child(name);
    return element === undefined ? undefined : textOf(element);
  };
  return {
    datastore: place === undefined ? undefined : childElements(place)[0]?.name,
    persist: text("persist"),
    persistId: text("persist-id"),
  };
}

function readMessage(bytes: Uint8Array): XmlElement | undefined {
  const text = decodeUtf8(bytes);
  if (text.kind === "failed") return undefined;
  const root = parseXml(text.value);
  return root.kind === "ok" ? root.value : undefined;
}

function helloElement(capabilities: readonly string[], id: SessionId): XmlElement {
  return xmlElement({
    namespace: baseNamespace,
    name: "hello",
    children: [
      xmlElement({
        namespace: baseNamespace,
        name: "capabilities",
        children: capabilities.map((uri) => xmlTextElement({ namespace: baseNamespace, name: "capability" }, uri)),
      }),
      xmlTextElement({ namespace: baseNamespace, name: "session-id" }, String(id)),
    ],
  });
}

/** All attributes of the request come back with the reply (RFC 6241, section 4.2). */
function replyElement(attributes: XmlElement["attributes"], children: readonly XmlElement[]): XmlElement {
  return xmlElement({ namespace: baseNamespace, name: "rpc-reply", attributes, children });
}
