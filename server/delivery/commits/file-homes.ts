/** The origins that may hold a file which was put alone. */
import type { OriginFiles } from "../../../graph/access/origin-files-log.ts";
import { type SubmittedFiles, isSubmitted } from "../../../services/documents/origins.ts";
import { type FileLocation, type SingleFile, fileLocation } from "../changes/newer-puts/file-location.ts";

export type OriginPath = Pick<OriginFiles, "origin" | "anyFile">;

export interface RepositoryFile extends SingleFile {
  /** Origins that are known to be in its Git repository. */
  readonly relatedOrigins?: readonly string[] | undefined;
}

export interface FileHomes {
  readonly origins: readonly string[];
  readonly isCertain: boolean;
}

export function originPaths({ directories = [], files }: SubmittedFiles): readonly OriginPath[] {
  return directories.map((origin) => {
    const file = files.find(({ directory }) => isSubmitted({ directories: [origin] }, directory));
    return { origin, anyFile: file && { name: file.name, directory: file.directory } };
  });
}

/** If two repositories both have `net/`, the file's commit decides, and otherwise its path. */
export function fileHomes(file: RepositoryFile, all: readonly OriginPath[]): FileHomes {
  const matching = all.filter((each) => locationIn(each, file, all) !== "outside");
  const related = matching.filter(({ origin }) => file.relatedOrigins?.includes(origin));
  const candidates = related.length > 0 ? related : matching;
  const inside = candidates.filter((each) => locationIn(each, file, candidates) === "inside");
  const isCertain = inside.length > 0;
  return { origins: (isCertain ? inside : candidates).map(({ origin }) => origin), isCertain };
}

function locationIn({ origin, anyFile }: OriginPath, file: SingleFile, rivals: readonly OriginPath[]): FileLocation {
  const files = anyFile === undefined ? [] : [{ ...anyFile, text: "" }];
  const origins = rivals.map((each) => each.origin);
  return fileLocation({ files, directories: [origin] }, file, origins);
}
