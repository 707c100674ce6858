/** Parses submitted files. A directory is put again and again with few changes, and each put reads it more than once. */
import type { Result } from "../../model/diagnostic.ts";
import type { ServiceDocument } from "../../services/documents/document-types.ts";
import { type Submission, readServiceDocuments, readSubmission } from "../../services/documents/documents.ts";
import type { SubmittedFiles } from "../../services/documents/origins.ts";
import type { CacheKind, Caches } from "../caches.ts";

interface ParsedFile {
  readonly text: string;
  readonly documents: Result<readonly ServiceDocument[]>;
}

/** By file name, which is part of every source position. */
const FILES: CacheKind<ParsedFile> = { name: "files", bytes: ({ text }) => 25 * text.length };

export function readFiles(caches: Caches, files: SubmittedFiles["files"]): Result<Submission> {
  return readSubmission(files, (name, text) => {
    const known = caches.get(FILES, name);
    if (known?.text === text) return known.documents;
    const documents = readServiceDocuments(name, text);
    caches.set(FILES, name, { text, documents });
    return documents;
  });
}
