/** What becomes of one document, apart from any file. */
import { type DataMap, isSameData } from "../data/document-data.ts";

export interface Outcome {
  /** Undefined: the service is removed. */
  readonly document: DataMap | undefined;
  /** The new documents for the targets that now differ from the others. */
  readonly splits: readonly DataMap[];
  /** The service is expected to keep some of its overrides. */
  readonly isPartial?: boolean;
}

/** A discovered document as `tenure discover` would write it. */
export interface NewDocument {
  readonly text: string;
  readonly path: string;
  readonly tenant: string | undefined;
}

interface Changed {
  readonly service: string;
  /** Undefined for a new service. */
  readonly stored: DataMap | undefined;
  readonly added?: NewDocument;
}

export interface Proposed extends Changed {
  /** The best first. */
  readonly outcomes: readonly Outcome[];
}

export interface DocumentChange extends Changed, Outcome {}

export function isChange({ stored, document, splits }: DocumentChange): boolean {
  return splits.length > 0 || !isSameData(stored, document);
}
