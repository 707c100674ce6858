import { z } from "zod";
import { headerSchema } from "../../../plan/documents/header-schema.ts";
import { headerFormat, sectionFormat } from "../../../plan/documents/plan-document.ts";
import { planFileFormat, planFileSchema } from "../../../plan/documents/plan-file.ts";
import { sectionSchema } from "../../../plan/documents/section-schema.ts";

export type JsonSchema = Readonly<Record<string, unknown>>;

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
    ...z.toJSONSchema(headerSchema),
  },
  "plan-section": {
    $schema: dialect,
    title: `Plan section of one device (${sectionFormat})`,
    description: "The header names it by the SHA-256 of its canonical bytes (RFC 8785).",
    ...z.toJSONSchema(sectionSchema),
  },
  "plan-file": {
    $schema: dialect,
    title: `Saved plan (${planFileFormat})`,
    description: "The file that `tenure plan show PLAN --out FILE` writes.",
    ...z.toJSONSchema(planFileSchema),
  },
};
