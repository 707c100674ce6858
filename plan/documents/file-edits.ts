/** Edits of a service's document after which it states the values that overrode it. */
import * as z from "zod/mini";
import { type Stored, count, described, text } from "./fields.ts";

export const fileEdit = z.strictObject({
  /** Such as `parameters.peers[0].enabled`. */
  field: text,
  value: z.optional(described(text, "YAML on one line. Absent: the field is removed.")),
});
export type FileEdit = Stored<typeof fileEdit>;

export const fileEdits = z.strictObject({
  edits: z.array(fileEdit),
  /** The number of requirements that stay unmet. */
  remaining: count,
});
export type FileEdits = Stored<typeof fileEdits>;
