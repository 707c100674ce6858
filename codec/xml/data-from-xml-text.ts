/** Whole XML documents that carry data, read while they go by. */
import { type Result, failure } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import type { ReadTree } from "../data-scope.ts";
import type { ReadDataOptions } from "../data-reading.ts";
import { EnvelopeReader } from "../input/xml-envelope.ts";
import { TextLines } from "../text-lines.ts";
import { XmlDataReader } from "./data-from-xml.ts";
import { type XmlLimits, readXml, startOfTag } from "./read-xml.ts";
import { xmlDiagnostic } from "./xml-result.ts";

export interface DataFromXmlTextOptions extends ReadDataOptions {
  /** Name of the text: findings point into it too. */
  readonly source: string;
  readonly limits?: Partial<XmlLimits>;
}

/**
 * Reads one document: a top-level data node, or what NETCONF and RESTCONF put around any number of them (`<data>`,
 * `<config>`, `<rpc-reply>`). Guarantees and errors: as `dataFromXml`, each finding with its place in the text too, the
 * start tag of its element; what is no XML at all, or not all of it, gives that one error alone; `no-data` where a
 * reply carries no data.
 */
export function dataFromXmlText(schema: Schema, text: string, options: DataFromXmlTextOptions): Result<ReadTree> {
  const lines = new TextLines(text, options.source);
  const locate = (end: number): ReturnType<TextLines["positionOf"]> => lines.positionOf(startOfTag(text, end));
  const data = new XmlDataReader(schema, { ...options, locate });
  const reader = new EnvelopeReader(data, schema, options.encoding?.xmlDialect?.namespaces ?? []);
  const read = readXml(text, reader, options.limits === undefined ? {} : { limits: options.limits });
  if (read.kind === "failed") return failure([xmlDiagnostic(read.error, options.source)]);
  const unknown = options.scope?.tolerated.has("unknown-node") === true ? "warn" : options.unknown;
  const result = reader.refusal(options.source, unknown) ?? data.result();
  if (!reader.hasData && result.kind === "ok") {
    const places = [{ kind: "source", position: lines.positionOf(0) }] as const;
    return failure([{ code: "no-data", severity: "error", message: "the reply contains no data", places }]);
  }
  return result;
}
