import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";

/**
 * A crash leaves the old text or the new one, and a failure leaves no draft. The draft is hidden, so that a put skips it.
 * It is always a new file, so that it has the mode from its first byte.
 */
export async function replaceFile(path: string, text: string, mode: number): Promise<void> {
  const draft = join(dirname(path), `.${basename(path)}.tmp`);
  await mkdir(dirname(path), { recursive: true });
  await rm(draft, { force: true });
  try {
    await writeFile(draft, text, { flag: "wx", mode });
    await rename(draft, path);
  } catch (error) {
    // The first error says why.
    await rm(draft, { force: true }).catch(() => undefined);
    throw error;
  }
}
