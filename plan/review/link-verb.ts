/** The verb between a service and a data node. */
export function linkVerb(relation: "owns" | "depends", absent: true | undefined, exclusive?: true): string {
  if (exclusive) return "allows only its own entries in";
  if (absent) return "requires the absence of";
  return relation === "owns" ? "owns" : "depends on";
}

/** Between a service and a data node, if their link changes. */
export const LINK_CHANGES = { added: "now", removed: "no longer", changed: "changed how it" } as const;
