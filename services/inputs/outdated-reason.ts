/** Why an instance is outdated. */
import { shellWord } from "../../plan/device/scope/scope-text.ts";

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
  /** The newest version of the definition, if the service uses another. */
  readonly version?: string | undefined;
}

/** Without a service: for all of them. */
export function remedyCommand(
  service: string | undefined,
  { remedy, name = "", version = "", devices = [] }: OutdatedReason,
): string {
  switch (remedy) {
    case "refresh":
      // A refresh by name is also a repair, which undoes overrides and drift.
      return "tenure service refresh --all";
    case "upgrade":
      return `tenure service upgrade ${name} ${service === undefined ? "" : `${service} `}--to ${/^\w[\w.-]*$/u.test(version) ? version : shellWord(version)}`;
    case "import":
      return `tenure import ${devices.join(" ")}`;
  }
}
