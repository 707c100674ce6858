/** The elements that protocols and tools put around data. No YANG node can be one, since each has its module's namespace. */
import type { Result } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import { netconfBaseNamespace as base } from "../netconf/namespaces.ts";
import type { XmlDataReader } from "../xml/data-from-xml.ts";
import type { XmlElementStart, XmlHandler } from "../xml/read-xml.ts";
import { commandsProblem, deviceErrorProblem, inputProblem, severalNsoDevices } from "./input-problem.ts";

export const NSO = "http://tail-f.com/ns/ncs";
const RESTCONF = "urn:ietf:params:xml:ns:yang:ietf-restconf";

/** RFC 6241 sections 7.1 and 7.2, RFC 8526 section 3.1, RFC 8040 section 3.3, ConfD and NSO. */
const DATA_ENVELOPES: ReadonlySet<string> = new Set([
  `${base} data`,
  `${base} config`,
  "urn:ietf:params:xml:ns:yang:ietf-netconf-nmda data",
  `${RESTCONF} data`,
  "http://tail-f.com/ns/config/1.0 config",
  `${NSO} config`,
]);

const OUTER_ENVELOPES: ReadonlySet<string> = new Set([
  `${base} rpc-reply`,
  `${RESTCONF} errors`,
  `${NSO} devices`,
  `${NSO} device`,
]);

/** Passes on what is inside the envelopes. */
export class EnvelopeReader implements XmlHandler {
  hasData = false;
  readonly #data: XmlDataReader;
  readonly #schema: Schema;
  readonly #likeBase: readonly string[];
  readonly #envelopes: string[] = [];
  /** Open elements of a subtree that is not data: an rpc-error, or NSO's settings of a device. */
  readonly #skipped: string[] = [];
  readonly #errors: Map<string, string>[] = [];
  #devices = 0;
  #hasReplyEnded = false;
  #isSeveral = false;
  #isOk = false;
  #isRequest = false;
  #isCommands = false;

  constructor(data: XmlDataReader, schema: Schema, dialectNamespaces: readonly string[]) {
    this.#data = data;
    this.#schema = schema;
    this.#likeBase = ["", ...dialectNamespaces];
  }

  open(start: XmlElementStart, end: number): void {
    if (this.#skipped.length > 0) this.#skipped.push(start.name);
    else if (!this.#data.isAtTop || this.#isData(start)) {
      this.hasData = true;
      this.#data.open(start, end);
    }
  }

  text(value: string): void {
    const [outer, field] = this.#skipped;
    if (outer === undefined) this.#data.text(value);
    else if ((outer === "rpc-error" || outer === "error") && field !== undefined)
      this.#errors.at(-1)?.set(field, value.trim());
  }

  close(): void {
    if (this.#skipped.pop() !== undefined) return;
    if (this.#data.isAtTop) {
      this.#envelopes.pop();
      this.#hasReplyEnded ||= this.hasData;
    } else this.#data.close();
  }

  /** Why the document is not the configuration of one device, whatever data it has. */
  refusal(source: string, unknown: "error" | "warn"): Result<never> | undefined {
    // To a strict read, <ok> and <rpc-error> are unknown nodes.
    const code = unknown === "error" ? "unknown-node" : "no-data";
    const error = this.#errors.find((each) => each.get("error-severity") !== "warning");
    if (error !== undefined) return deviceErrorProblem(code, source, (field) => error.get(field));
    if (this.#isCommands) return commandsProblem(source, "save show running-config | format netconf-xml");
    if (this.#isRequest)
      return inputProblem(code, source, "the file is an <rpc> request", "keep only its <config>, or save the reply");
    if (this.#isOk && !this.hasData)
      return inputProblem(code, source, "the reply is <ok> and contains no data", "save the reply to <get-config>");
    if (this.#devices > 1) return severalNsoDevices(source, this.#devices);
    return this.#isSeveral
      ? inputProblem("saved-session", source, "the file has several replies", "keep exactly one configuration in it")
      : undefined;
  }

  /** Otherwise the element is entered as an envelope, or skipped. */
  #isData({ namespace, name }: XmlElementStart): boolean {
    if (namespace === NSO && this.#schema.namespaces.has(NSO)) return true;
    const id = `${this.#likeBase.includes(namespace) ? base : namespace} ${name}`;
    const inNso = ["devices", "device"].includes(this.#envelopes.at(-1) ?? "");
    const isError = id === `${base} rpc-error` || id === `${RESTCONF} error`;
    if (isError) this.#errors.push(new Map());
    if (id === `${base} rpc`) this.#isRequest = true;
    if (id === "urn:cisco:xml-pi Device-Configuration") this.#isCommands = true;
    if (id === `${base} ok`) this.#isOk = true;
    if (id === `${NSO} device`) this.#devices += 1;
    if (DATA_ENVELOPES.has(id) || OUTER_ENVELOPES.has(id)) {
      this.#isSeveral ||= this.#hasReplyEnded;
      this.hasData = DATA_ENVELOPES.has(id);
      this.#envelopes.push(name);
    } else if (inNso || isError || id === `${base} rpc` || id === `${base} ok`) this.#skipped.push(name);
    else return true;
    return false;
  }
}
