/**
 * The format version of the stored data, as record 0 in a segment of its own. Releases before version 5 read it first
 * and stop at its unknown kind, which they print. It is outside the chain of records, so no prune drops it.
 */
import { z } from "zod";
import { packageVersion } from "../../runtime/package-version.ts";
import { type FileOperations, replaceFile } from "../disk/files.ts";
import { canonicalJson, digestOf } from "../canonical-json.ts";
import { StoreError } from "../store-error.ts";
import { type Segment, segmentOf } from "./segment.ts";

/** Raise it when an earlier release would misread or ignore something that this one stores. */
export const FORMAT_VERSION = 21;

const markerSchema = z.object({
  body: z.object({ version: z.int(), release: z.string(), oldest: z.int().optional() }),
});

export function markerSegment(journalFolder: string): Segment {
  return segmentOf(journalFolder, 0);
}

export function markerLine(version = FORMAT_VERSION, release = packageVersion(), oldest = version): Uint8Array {
  const kind = `"format version ${String(version)}, written by Tenure ${release}"`;
  const record = { n: 0, time: "", prev: "", kind, body: { version, release, ...(oldest < version && { oldest }) } };
  return Buffer.from(`${canonicalJson({ ...record, digest: digestOf(canonicalJson(record)) })}\n`);
}

/** Undefined before version 5. Errors: `journal-newer`, `journal-broken`. */
export async function checkFormat(journalFolder: string, files: FileOperations): Promise<number | undefined> {
  const { path, name } = markerSegment(journalFolder);
  if ((await files.size(path)) === undefined) return undefined;
  const { version, release } = parseMarker(await files.read(path), name);
  if (version > FORMAT_VERSION) throw newerFormat(`the data was written by Tenure ${release} and`, version);
  return version;
}

/** Call it before any other write. Needs: the caller leads. Errors as for `checkFormat`. */
export async function markFormat(journalFolder: string, files: FileOperations): Promise<void> {
  if ((await checkFormat(journalFolder, files)) !== FORMAT_VERSION) {
    const { path } = markerSegment(journalFolder);
    await files.makeFolder(journalFolder);
    const oldest = await oldestFormat(journalFolder, files);
    await replaceFile(files, path, `${path}.tmp`, markerLine(FORMAT_VERSION, packageVersion(), oldest));
  }
  await files.syncFolder(journalFolder);
}

/** The version from which the data was first upgraded, or else its own. It is 0 for data from before the marker. */
export async function oldestFormat(journalFolder: string, files: FileOperations): Promise<number> {
  const { path, name } = markerSegment(journalFolder);
  if ((await files.size(path)) === undefined)
    return (await files.list(journalFolder)).some((each) => each.endsWith(".jsonl")) ? 0 : FORMAT_VERSION;
  const { version, oldest = version } = parseMarker(await files.read(path), name);
  return oldest;
}

export function newerFormat(subject: string, version: number): StoreError {
  return new StoreError(
    "journal-newer",
    `${subject} has format version ${String(version)}; this is Tenure ${packageVersion()}, which reads up to ` +
      `version ${String(FORMAT_VERSION)}. Upgrade Tenure, or restore a backup from before the upgrade`,
    { formatVersion: version },
  );
}

function parseMarker(bytes: Uint8Array, segment: string): z.infer<typeof markerSchema>["body"] {
  try {
    return markerSchema.parse(JSON.parse(new TextDecoder().decode(bytes))).body;
  } catch (cause) {
    const message = `the format version in journal/${segment} cannot be read. Copy that file from the newest backup`;
    throw new StoreError("journal-broken", message, { record: 0, segment }, cause);
  }
}
