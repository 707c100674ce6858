/** Parses submitted files. A directory is put again and again with few changes, and each put reads it more than once. */
import { LRUCache } from "lru-cache";
import type { Result } from "../../model/diagnostic.ts";
import type { ServiceDocument } from "../../services/documents/document-types.ts";
import {
  type Submission,
  readFileInSteps,
  readSubmissionInSteps,
  valuesIn,
} from "../../services/documents/documents.ts";
import type { SubmittedFiles } from "../../services/documents/origins.ts";
import { SERVICE_LIMITS } from "../../services/limits.ts";
import { inTurns } from "../../runtime/in-turns.ts";

interface ParsedFile {
  readonly text: string;
  readonly documents: Result<readonly ServiceDocument[]>;
}

/** By file name, which is part of every source position. Holds one submission of the largest size. */
const parsed = new LRUCache<string, ParsedFile>({
  max: 2 * SERVICE_LIMITS.documents,
  maxSize: 2 * SERVICE_LIMITS.characters,
  sizeCalculation: ({ text, documents }, name) =>
    Math.max(text.length, documents.kind === "ok" ? 2 * valuesIn(documents.value) : 20 * documents.diagnostics.length) +
    name.length +
    1,
});

export function readFiles(files: SubmittedFiles["files"]): Promise<Result<Submission>> {
  return inTurns(
    readSubmissionInSteps(files, function* (name, text) {
      const known = parsed.get(name);
      if (known?.text === text) return known.documents;
      const documents = yield* readFileInSteps(name, text);
      parsed.set(name, { text, documents });
      return documents;
    }),
  );
}
