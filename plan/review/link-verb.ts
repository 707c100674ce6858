import { type Note, nodeNote } from "./notes.ts";
import { pathWords } from "./path-words.ts";

/** The verb between a service and a data node. */
export function linkVerb(relation: "owns" | "depends", absent: true | undefined, exclusive?: true): string {
  if (exclusive) return "allows only its own entries in";
  if (absent) return "requires the absence of";
  return relation === "owns" ? "owns" : "depends on";
}

/** Between a service and a data node, if their link changes. */
const LINK_CHANGES = { added: "now", removed: "no longer", changed: "changed how it" } as const;

const LINK_TOPICS = {
  added: "Now used by services",
  removed: "No longer used by services",
  changed: "Used differently by services",
};

interface LinkChange {
  readonly service: string;
  readonly change: keyof typeof LINK_CHANGES;
  readonly relation: "owns" | "depends";
  readonly absent?: true | undefined;
  readonly exclusive?: true | undefined;
  readonly path: string;
}

export function linkNote({ service, change, relation, absent, exclusive, path }: LinkChange, value?: string): Note {
  const subject = `Service ${service} ${LINK_CHANGES[change]} ${linkVerb(relation, absent, exclusive)}`;
  return nodeNote([subject, pathWords(path), value ?? []].flat().join(" "), {
    path,
    topic: LINK_TOPICS[change],
    subject,
  });
}
