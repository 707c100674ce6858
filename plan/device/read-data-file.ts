/** Data from a file, whatever of the usual shapes it has. */
import { gnmicDocument, isGnmicOutput } from "../../codec/input/gnmic-output.ts";
import { savedXml } from "../../codec/input/saved-session.ts";
import { withoutTerminalLines } from "../../codec/input/terminal-capture.ts";
import { VendorJson, isVendorJson } from "../../codec/input/vendor-json.ts";
import { dataFromJson, dataFromJsonText } from "../../codec/json/data-from-json.ts";
import { hasJsonEnvelope, unwrappedJson } from "../../codec/input/json-envelope.ts";
import { dataFromXmlText } from "../../codec/xml/data-from-xml-text.ts";
import type { ReadDataOptions } from "../../codec/data-reading.ts";
import type { Diagnostic, Result } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import type { ReadScope, ReadTree } from "../../codec/data-scope.ts";
import type { DeviceProfile } from "./device-profile.ts";
import { deviceReadOptions, managedRoots } from "./scope/managed-scope.ts";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { CliTextError, checkTextLimit, located, splitLines } from "../../codec/cli/split-lines.ts";
import { treeOfLines } from "../../codec/cli/read-lines.ts";
import { readSetText } from "../../codec/set-text/read-set-text.ts";
import { setSyntaxOf } from "../../codec/set-text/syntax.ts";

interface TextFile {
  readonly name: string;
  readonly text: string;
}

/**
 * Reads a file as `readData` does, and JSON also in the form of goal files and observations: fingerprints in the place of secrets, opaque
 * content.
 */
export function readDataOrGoal(schema: Schema, file: TextFile, options: FileReading): Result<ReadTree> {
  const text = withoutTerminalLines(file.text);
  if (options.format !== "json" || hasJsonEnvelope(text) || isGnmicOutput(text) || isVendorJson(schema, text))
    return readData(schema, file, options);
  const goal = dataFromJsonText(schema, text, { ...readingOf(file, options), dialect: "tenure" });
  const unread = ({ unmanaged = [] }: ReadTree): number => unmanaged.length;
  if (goal.kind === "ok" && unread(goal.value) === 0) return goal;
  const plain = readData(schema, file, options);
  if (goal.kind === "ok") return plain.kind === "ok" && unread(plain.value) < unread(goal.value) ? plain : goal;
  // What is wrong with the file and not with the form that it does not have.
  return plain.kind === "error" && goal.diagnostics.length < plain.diagnostics.length ? goal : plain;
}

/**
 * Reads a file. A leaf without a tag that makes it a default is one that was set, unless `defaultsMode` says otherwise.
 * - XML: one top-level node, or several one after another as `yanglint` writes them, or what NETCONF and RESTCONF put
 *   around data.
 * - JSON: RFC 7951, also in the envelope of RESTCONF or NSO; the output of `gnmic get`; a vendor's own form.
 * - CLI: the lines of a CLI device, or the text of Junos or SR Linux.
 * An empty configuration is `<data/>` or `<config/>` of NETCONF, or `{}`, never an empty file.
 * Errors: those of the readers, each with its place in the file.
 */
export function readData(schema: Schema, file: TextFile, options: FileReading): Result<ReadTree> {
  if (options.format === "cli") {
    const syntax = setSyntaxOf(schema);
    return syntax
      ? readSetText(syntax, file.text, readingOf(file, options))
      : readCliText(schema, file, options.isVerbatim);
  }
  const text = withoutTerminalLines(file.text);
  const reading = readingOf(file, options);
  if (options.format === "xml") {
    const xml = savedXml(text, file.name);
    return xml.kind === "ok" ? readXmlNodes(schema, xml.value, reading) : xml;
  }
  if (isGnmicOutput(text)) {
    const json = gnmicDocument(schema, text, {
      ...reading,
      roots: options.profile ? managedRoots(schema, options.profile) : [],
    });
    return json.kind === "ok"
      ? dataFromJson(schema, json.value, { ...reading, quirks: ["stringly", "loose-identity"] })
      : json;
  }
  const isVendor = isVendorJson(schema, text);
  if (!isVendor && !hasJsonEnvelope(text)) return dataFromJsonText(schema, text, reading);
  const data = unwrappedJson(schema, text, file.name);
  if (data.kind === "error") return data;
  const json = isVendor ? new VendorJson(schema, reading.encoding?.xmlDialect).standard(data.value) : data.value;
  return dataFromJson(schema, json, reading);
}

/** For a CLI device, whose files may also be XML or JSON. */
export function isCliText(text: string): boolean {
  return !/^\s*[{<]/u.test(text);
}

function readCliText(schema: Schema, { name, text }: TextFile, isVerbatim: boolean | undefined): Result<ReadTree> {
  return located(name, () => {
    const dialect = dialectOf(schema);
    if (dialect === undefined)
      throw new CliTextError({ number: 1 }, "CLI text needs a CLI profile, or the modules of Junos or SR Linux");
    if (text.trim() === "") throw new CliTextError({ number: 1 }, "the file is empty");
    checkTextLimit(text);
    return treeOfLines(schema, dialect, splitLines(text, dialect), isVerbatim);
  });
}

function readXmlNodes(schema: Schema, text: string, reading: Reading): Result<ReadTree> {
  const document = dataFromXmlText(schema, text, reading);
  // A file without any element is no empty configuration but a reading that went wrong.
  if (!/<[^?!]/.test(text)) return document;
  if (document.kind === "ok" || document.diagnostics[0]?.code !== "xml-syntax") return document;
  // More than one element at the top is no XML document, but a usual data file: tried before it is refused.
  const several = dataFromXmlText(schema, WRAP_START + text + WRAP_END, reading);
  if (several.kind === "ok") return several;
  return several.diagnostics[0]?.code === "xml-syntax" ? document : unshifted(several.diagnostics);
}

export type FileReading = Pick<ReadDataOptions, "nodes" | "encoding" | "keepsPositions"> &
  Partial<Pick<ReadDataOptions, "defaultsMode">> & {
    readonly format: "xml" | "json" | "cli";
    /** Keeps the lines of CLI text that state a default. */
    readonly isVerbatim?: boolean;
    readonly profile?: DeviceProfile | undefined;
    /** A profile makes the read tolerant, except of a `desired` file. An `observed` one may always have deactivated nodes. */
    readonly role?: "desired" | "observed";
  };
type Reading = ReadDataOptions & { readonly source: string };

const DEACTIVATED_ONLY: ReadScope = {
  tolerated: new Set(["deactivated"]),
  exclusionOf: () => undefined,
  isSecret: () => false,
};

export function readingOf(
  { name }: TextFile,
  { nodes, defaultsMode = "report-all-tagged", profile, role, encoding, keepsPositions }: FileReading,
): Reading {
  const strict: Reading = {
    unknown: "error",
    nodes,
    defaultsMode,
    source: name,
    ...(encoding && { encoding }),
    ...(keepsPositions && { keepsPositions }),
  };
  if (profile === undefined) return role === "observed" ? { ...strict, scope: DEACTIVATED_ONLY } : strict;
  return role === "desired"
    ? { ...strict, encoding: profile }
    : { ...deviceReadOptions(profile, defaultsMode), ...strict };
}

const WRAP_START = '<nc:data xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0">';
const WRAP_END = "</nc:data>";

function unshifted(diagnostics: readonly Diagnostic[]): Result<never> {
  const moved = diagnostics.map((each) => ({
    ...each,
    places: each.places.map((place) =>
      place.kind === "source" && place.position.line === 1
        ? { ...place, position: { ...place.position, column: Math.max(1, place.position.column - WRAP_START.length) } }
        : place,
    ),
  }));
  return { kind: "error", diagnostics: moved };
}
