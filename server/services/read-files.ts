/** Parses submitted files. A directory is put again and again with few changes, and each put reads it more than once. */
import { LRUCache } from "lru-cache";
import type { Result } from "../../model/diagnostic.ts";
import type { ServiceDocument } from "../../services/documents/document-types.ts";
import { type Submission, readServiceDocuments, readSubmission } from "../../services/documents/documents.ts";
import type { SubmittedFiles } from "../../services/documents/origins.ts";
import { SERVICE_LIMITS } from "../../services/limits.ts";

interface ParsedFile {
  readonly text: string;
  readonly documents: Result<readonly ServiceDocument[]>;
}

/** By file name, which is part of every source position. Holds one submission of the largest size. */
const parsed = new LRUCache<string, ParsedFile>({
  max: 2 * SERVICE_LIMITS.documents,
  maxSize: 2 * SERVICE_LIMITS.characters,
  sizeCalculation: ({ text }, name) => text.length + name.length + 1,
});

export function readFiles(files: SubmittedFiles["files"]): Result<Submission> {
  return readSubmission(files, (name, text) => {
    const known = parsed.get(name);
    if (known?.text === text) return known.documents;
    const documents = readServiceDocuments(name, text);
    parsed.set(name, { text, documents });
    return documents;
  });
}
