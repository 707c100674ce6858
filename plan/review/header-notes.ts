import type { PutDirectories, PutNotes } from "../documents/difference.ts";
import type { PlanHeader } from "../documents/plan-document.ts";
import { fileLines } from "../text/override-text.ts";
import { notCorrectedBlocks, putWarnings } from "./services/difference-text.ts";

/** Parts of a plan's header. A plan of 0.30 or earlier may hold them in a field of their own, `notes`. */
export type HeaderNotes = PutNotes & Pick<PlanHeader, "affected" | "instances">;

export function noteWarnings(notes: HeaderNotes & PutDirectories = {}): readonly string[] {
  return [
    ...putWarnings(notes).map(({ text }) => text),
    ...notCorrectedBlocks(notes).flatMap((block) => block.notes.map((note) => `${block.title}: ${note}`)),
    ...(notes.affected ?? []).flatMap(fileLines),
  ];
}
