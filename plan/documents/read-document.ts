/** Reads the stored bytes of a plan's header and sections. */
import serialize from "canonicalize";
import * as z from "zod/mini";
import { type Diagnostic, type Result, failure } from "../../model/diagnostic.ts";
import type { Stored } from "./fields.ts";
import { headerSchema } from "./header-schema.ts";
import { type Digest, type PlanHeader, type PlanSection, headerFormat, sectionFormat } from "./plan-document.ts";
import { readForm } from "./read-form.ts";
import { sectionSchema } from "./section-schema.ts";

/** A compiled schema checks several times faster. From this many characters on, that repays the time to compile it. */
const LARGE_DOCUMENT = 2_000_000;

export interface ReadOptions {
  /** The digest that was promised and the one that the bytes have, computed by the caller. */
  readonly expected: Digest;
  readonly actual: Digest;
}

export type PlanDocumentCode = "document-digest" | "document-syntax" | "document-format" | "document-form";

/**
 * Reads a header's bytes. Refused, with a code: other bytes than promised (`document-digest`), no canonical JSON (`document-syntax`), a format
 * this version does not know (`document-format`), members missing, unknown or of another form (`document-form`, each with its place).
 */
export function parseHeaderDocument(bytes: string, check: ReadOptions): Result<PlanHeader> {
  return parseDocument(bytes, check, headerFormat, headerSchema);
}

/** The same for a section. Operations are read against a schema by `operationsFromDocuments`. */
export function parseSectionDocument(bytes: string, check: ReadOptions): Result<PlanSection> {
  return parseDocument(bytes, check, sectionFormat, sectionSchema);
}

function parseDocument<Schema extends z.ZodMiniType>(
  bytes: string,
  check: ReadOptions,
  format: string,
  schema: Schema,
): Result<Stored<Schema>> {
  if (check.actual !== check.expected) {
    return refused("document-digest", "the document does not match its digest", check.expected);
  }
  let value: unknown;
  try {
    value = JSON.parse(bytes);
  } catch {
    return refused("document-syntax", "the document is not valid JSON", "canonical JSON (RFC 8785)");
  }
  const found = typeof value === "object" && value !== null && "format" in value ? value.format : undefined;
  if (found !== format) {
    const named = typeof found === "string" ? `format ${JSON.stringify(found)}` : "no format";
    return refused("document-format", `the document has ${named}, which this version cannot read`, format);
  }
  if (serialize(value) !== bytes) {
    return refused("document-syntax", "the document is not in canonical form", "canonical JSON (RFC 8785)");
  }
  return readForm(bytes.length < LARGE_DOCUMENT ? schema : z.compile(schema), value);
}

function refused(code: PlanDocumentCode, message: string, expected: string): Result<never> {
  const diagnostic: Diagnostic<PlanDocumentCode> = { code, severity: "error", message, places: [], expected };
  return failure([diagnostic]);
}
