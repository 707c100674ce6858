import type { PutDirectories } from "../documents/difference.ts";
import type { HeaderNotes } from "../documents/early-format.ts";
import { fileLines } from "../text/override-text.ts";
import { notCorrectedBlocks, putWarnings } from "./services/difference-text.ts";

/** The notes that a header in the early format lacks, as warnings. The CLI of every release prints those. */
export function noteWarnings(notes: HeaderNotes & PutDirectories = {}): readonly string[] {
  return [
    ...putWarnings(notes).map(({ text }) => text),
    ...notCorrectedBlocks(notes).flatMap((block) => block.notes.map((note) => `${block.title}: ${note}`)),
    ...(notes.affected ?? []).flatMap(fileLines),
  ];
}
