/** Vendor documents, pools, compliance rules and calendars are stored as definitions, under a prefix. Readers see their own kind. */

export const DOCUMENT_KINDS = ["definition", "providerConfig", "pool", "compliance", "calendar"] as const;
export type DocumentKind = (typeof DOCUMENT_KINDS)[number];

export const KIND_WORDS: Readonly<Record<DocumentKind, string>> = {
  definition: "definition",
  providerConfig: "vendor document",
  pool: "pool",
  compliance: "compliance rule",
  calendar: "calendar",
};

export function documentKind(storedName: string): DocumentKind {
  if (storedName.startsWith("config.")) return "providerConfig";
  if (storedName.startsWith("compliance.")) return "compliance";
  if (storedName.startsWith("calendar.")) return "calendar";
  return storedName.startsWith("pool.") ? "pool" : "definition";
}

/** A rule or calendar restricts other plans, so its removal is reviewed. */
export function isRestriction(storedName: string): boolean {
  return ["compliance", "calendar"].includes(documentKind(storedName));
}

/** The name in the document itself. */
export function ownName(storedName: string): string {
  return storedName.slice(storedName.indexOf(".") + 1);
}

/** The names of kinds, such as `VLAN`, have a capital letter; those of templates have none. A version may follow the name. */
export function isBuiltInKind(definition: string): boolean {
  return /^[^ ]*[A-Z]/u.test(definition);
}

/** From `NAME VERSION`. A kind has no version in lists, where `VLAN 1` would read as a VLAN. */
export function definitionName(definition: string): string {
  return isBuiltInKind(definition) ? definition.replace(/ .*/su, "") : definition;
}

/** `definition customer 2`, `pool vlans`. Only definitions have versions. */
export function documentLabel(storedName: string, version?: string): string {
  const kind = documentKind(storedName);
  const label = `${KIND_WORDS[kind]} ${ownName(storedName)}`;
  return kind === "definition" && version !== undefined ? `${label} ${version}` : label;
}
