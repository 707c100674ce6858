/**
 * A plan in one file, to be read and judged where there is no server: the documents that its digest stands for, and who
 * made it when. Secrets are in it as fingerprints only, as in the documents.
 */
import serialize from "canonicalize";
import * as z from "zod/mini";
import { type Result, failure } from "../../model/diagnostic.ts";
import { type Stored, byName, described, digest, text } from "./fields.ts";
import { readForm } from "./read-form.ts";

export const planFileFormat = "tenure-plan-file/2";

export const planFileSchema = z.strictObject({
  format: z.literal(planFileFormat),
  plan: text,
  digest: described(digest, "Digest of the header; an approval applies to this digest."),
  author: text,
  opened: described(text, "When the plan was made."),
  documents: described(byName(text), "The header and all sections as canonical JSON strings, by digest."),
  /** Of `provenPart`: a file that differs by one character says nothing that could be trusted. */
  sha256: described(digest, "Digest of the canonical JSON (RFC 8785) of all other members."),
});
export type PlanFile = Stored<typeof planFileSchema>;

/** What the file's own digest is of: all but that, in canonical writing (RFC 8785). */
export function provenPart({ sha256: _own, ...rest }: Omit<PlanFile, "sha256"> & { readonly sha256?: string }): string {
  const canonical = serialize(rest);
  if (canonical === undefined) throw new RangeError("the plan file cannot be encoded as JSON");
  return canonical;
}

/** Errors: `document-syntax`, `document-form`. That digests are right is for the caller to prove. */
export function parsePlanFile(content: string): Result<PlanFile> {
  let value: unknown;
  try {
    value = JSON.parse(content);
  } catch {
    return failure([{ code: "document-syntax", severity: "error", message: "the file is not valid JSON", places: [] }]);
  }
  return readForm(planFileSchema, value);
}
