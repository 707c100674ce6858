/** Parses submitted files. A directory is put again and again with few changes, and each put reads it more than once. */
import type { Result } from "../../../model/diagnostic.ts";
import type { ServiceDocument } from "../../../services/documents/document-types.ts";
import {
  type Submission,
  readFileInSteps,
  readSubmissionInSteps,
  valuesIn,
} from "../../../services/documents/documents.ts";
import type { SubmittedFiles } from "../../../services/documents/origins.ts";
import type { CacheKind, Caches } from "../caches.ts";
import { inTurns } from "../../../runtime/in-turns.ts";

interface ParsedFile {
  readonly text: string;
  readonly documents: Result<readonly ServiceDocument[]>;
}

/** By file name, which is part of every source position. Aliases and errors can be much larger than their text. */
const FILES: CacheKind<ParsedFile> = {
  name: "files",
  bytes: ({ text, documents }) =>
    Math.max(
      25 * text.length,
      documents.kind === "ok" ? 50 * valuesIn(documents.value) : 500 * documents.diagnostics.length,
    ),
};

export function readFiles(caches: Caches, files: SubmittedFiles["files"]): Promise<Result<Submission>> {
  return inTurns(
    readSubmissionInSteps(files, function* (name, text) {
      const known = caches.get(FILES, name);
      if (known?.text === text) return known.documents;
      const documents = yield* readFileInSteps(name, text);
      caches.set(FILES, name, { text, documents });
      return documents;
    }),
  );
}
