import type { JsonSchema } from "../../../plan/documents/document-shape.ts";
import { planFileFormat, planFileShape } from "../../../plan/documents/plan-file.ts";
import { headerFormat, headerShape, sectionFormat, sectionShape } from "../../../plan/documents/plan-document.ts";

const dialect = "https://json-schema.org/draft/2020-12/schema";

/**
 * JSON Schemas (2020-12) of a plan's documents, from the forms by which they are read. `docs/schemas` has them for
 * programs elsewhere. Canonical writing and digests are no matter of a schema.
 */
export const planJsonSchemas: Readonly<Record<"plan-header" | "plan-section" | "plan-file", JsonSchema>> = {
  "plan-header": {
    $schema: dialect,
    title: `Plan header (${headerFormat})`,
    description: "The SHA-256 of its canonical bytes (RFC 8785) is the plan's digest, which an approval binds.",
    ...headerShape.schema,
  },
  "plan-section": {
    $schema: dialect,
    title: `Plan section of one device (${sectionFormat})`,
    description: "The header names it by the SHA-256 of its canonical bytes (RFC 8785).",
    ...sectionShape.schema,
  },
  "plan-file": {
    $schema: dialect,
    title: `Saved plan (${planFileFormat})`,
    description: "The file that `tenure plan show PLAN --out FILE` writes.",
    ...planFileShape.schema,
  },
};
