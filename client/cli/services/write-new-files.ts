import { lstat, mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { CliError } from "../../cli-error.ts";

/** Writes nothing if one of the files exists. */
export async function writeNewFiles(
  directory: string,
  files: readonly { readonly path: string; readonly text: string }[],
  mode = 0o666,
): Promise<void> {
  for (const path of files.map((file) => join(directory, file.path))) {
    if ((await lstat(path).catch(() => undefined)) === undefined) continue;
    const remedy = "give another directory with --out";
    throw new CliError({ code: "file-exists", message: `${path} exists. No file was written.`, remedy });
  }
  try {
    for (const { path, text } of files) {
      await mkdir(dirname(join(directory, path)), { recursive: true });
      await writeFile(join(directory, path), text, { flag: "wx", mode });
    }
  } catch (error) {
    const message = `cannot write to ${directory}: ${error instanceof Error ? error.message : String(error)}`;
    throw new CliError({ code: "unwritable", message }, error);
  }
}
