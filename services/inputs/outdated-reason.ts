export const OUTDATED_KINDS = [
  "not-covered",
  "not-imported",
  "no-longer-matches",
  "renamed",
  "label",
  "variable",
  "provider-config",
  "family",
  "definition",
  "nested-definition",
  "vendor-document",
] as const;

export interface OutdatedReason {
  readonly kind: (typeof OUTDATED_KINDS)[number];
  /** The label, variable, model family or document. */
  readonly name?: string | undefined;
  /** Sorted names. Absent for a document. */
  readonly devices?: readonly string[] | undefined;
  readonly message: string;
  /** The command that resolves it. After `import`, a refresh is due. */
  readonly remedy: "refresh" | "upgrade" | "import";
  /** For `upgrade`, the newest version. */
  readonly version?: string | undefined;
}
