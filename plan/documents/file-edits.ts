/** Edits of a service's document after which it states the values that overrode it. */
import { arrayOf, count, described, objectOf, text } from "./document-shape.ts";

export interface FileEdit {
  /** Such as `parameters.peers[0].enabled`. */
  readonly field: string;
  /** YAML on one line. Absent: the field is removed. */
  readonly value?: string | undefined;
}

export interface FileEdits {
  readonly edits: readonly FileEdit[];
  /** The number of requirements that stay unmet. */
  readonly remaining: number;
}

export const fileEditsShape = described(
  objectOf({ edits: arrayOf(objectOf({ field: text }, { value: text })), remaining: count }),
  "The edits that make the service's document agree. An edit without a value removes its field.",
);
