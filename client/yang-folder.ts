import { relative } from "node:path";
import { decodeFile } from "../codec/input/decode-file.ts";
import type { YangSource } from "../model/yang/compile-yang.ts";
import { usageError } from "./cli-error.ts";
import { readFileBytes, readTextFile, totalChecker } from "./text-file.ts";
import { type Mode, listFiles } from "./list-files.ts";
import { INPUT_LIMITS } from "../model/input-limits.ts";

export interface YangFile {
  /** Below the folder, without `.yang`. */
  readonly name: string;
  /** `name` is the path of the file, so that findings point into it. */
  readonly source: YangSource;
}

/**
 * Every `.yang` file of a folder and of the folders in it, sorted by path; names that begin with a dot are passed over.
 * A link to a file counts as the file; a link to a folder is not followed, so that no circle is. What a file holds and
 * not what it is called decides which module and revision it is. Throws `unreadable`, and a usage error for a folder
 * without any module. `strict` also throws for a broken link and, as `not-utf8`, for another encoding.
 */
export async function readYangFolder(folder: string, mode: Mode = "tolerant"): Promise<readonly YangFile[]> {
  const paths = await listFiles(folder, /\.yang$/u, mode);
  if (paths.length === 0) throw usageError(`${folder} contains no .yang file`);
  const files: YangFile[] = [];
  const counted = totalChecker(folder, INPUT_LIMITS.yang);
  // A few at a time: a vendor's set has a thousand files, and a process may not open so many at once.
  for (let from = 0; from < paths.length; from += FILES_AT_ONCE) {
    const some = paths.slice(from, from + FILES_AT_ONCE);
    files.push(
      ...(await Promise.all(
        some.map(async (path) => ({
          name: relative(folder, path).replace(/\.yang$/, ""),
          source: counted({
            name: path,
            text: mode === "strict" ? (await readTextFile(path, INPUT_LIMITS.yang)).text : await readAnyEncoding(path),
          }),
        })),
      )),
    );
  }
  return files;
}

const FILES_AT_ONCE = 64;

/** Published modules have Latin-1 in descriptions. A file that is not text costs only its own module. */
async function readAnyEncoding(path: string): Promise<string> {
  const text = decodeFile((await readFileBytes(path, INPUT_LIMITS.yang)).bytes, path, { fallback: "windows-1252" });
  return text.kind === "ok" ? text.value : "";
}
