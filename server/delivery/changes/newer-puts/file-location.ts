/**
 * Whether a file that was put alone was in a directory that is now put whole. A named origin has no absolute path, so the paths
 * on the command lines are compared. For `service put net --origin net`:
 *
 *     net/a.yaml      in /git/net       inside
 *     lab/net/a.yaml  in /git/lab/net   possible
 *     hotfix/a.yaml   in /git/hotfix    outside
 */
import { basename, dirname, isAbsolute, join, normalize, relative } from "node:path";
import { isAtOrBelow } from "../../../../model/path.ts";
import { type SubmittedFiles, isSubmitted } from "../../../../services/documents/origins.ts";

export type FileLocation = "inside" | "possible" | "outside";

export interface SingleFile {
  readonly name: string;
  /** Absolute. */
  readonly directory: string;
}

/** `origins` are all that have a commit. */
export function fileLocation(submission: SubmittedFiles, file: SingleFile, origins: readonly string[]): FileLocation {
  if (isRead(submission, file.directory)) return "inside";
  const isOnlyOrigin = origins.every((origin) => isSubmitted(submission, origin));
  const folder = dirname(normalize(file.name));
  const isIn = (path: string): boolean => `${file.directory}/`.includes(join("/", path, "/"));
  let location: FileLocation = "outside";
  for (const origin of submission.directories ?? []) {
    const root = localPath(submission, origin);
    // Two origins can have the same relative path, from different working directories.
    if (root !== "." && isAtOrBelow(folder, root) && (isOnlyOrigin || isIn(origin)) && !origin.startsWith("/"))
      return isRead(submission, join(origin, relative(root, folder))) ? "inside" : "outside";
    if (isIn(basename(origin)) || isIn(basename(root))) location = "possible";
  }
  return location;
}

function isRead(submission: SubmittedFiles, directory: string): boolean {
  return isSubmitted(submission, directory) && submission.skipped?.includes(directory) !== true;
}

/** The path of an origin on the command line. An empty directory has only its name. */
function localPath({ files }: SubmittedFiles, origin: string): string {
  const file = files.find(({ directory }) => isSubmitted({ directories: [origin] }, directory));
  return file?.directory === undefined ? origin : join(dirname(file.name), relative(file.directory, origin));
}

export interface FilePlace {
  readonly directory: string;
  /** The file's name in the submission. */
  readonly source: string;
}

/**
 * Whether a file that was put alone is this file of a directory. In doubt it is not, so its newer put stays.
 * For `net/a.yaml`, and for `a.yaml` of `service put . --origin net`:
 *
 *     a.yaml          in /git/net       the same file
 *     hotfix/a.yaml   in /git/hotfix    another
 *     lab/net/a.yaml  in /git/lab/net   another
 */
export function isFileAt(file: SingleFile, place: FilePlace): boolean {
  const name = normalize(file.name);
  const source = normalize(place.source);
  if (file.directory === place.directory) return basename(name) === basename(source);
  if (name === source && !isAbsolute(place.directory)) return true;
  // A name without a directory would match in every directory.
  const parent = dirname(source) === "." ? basename(place.directory) : "";
  const ending = join("/", parent, source);
  const isNested = !isAbsolute(name) && !name.startsWith("../") && name.endsWith(ending);
  return !isNested && join(file.directory, basename(name)).endsWith(ending);
}
