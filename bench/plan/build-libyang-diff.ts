import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runProgram } from "../measure.ts";

export type Built =
  { readonly kind: "built"; readonly program: string } | { readonly kind: "missing"; readonly reason: string };

/** Compiles `libyang-diff.c` into the folder with what the system has; where it has not all, says what to install. */
export async function buildLibyangDiff(folder: string): Promise<Built> {
  const flags = await runProgram("pkg-config", ["--cflags", "--libs", "libyang"]);
  if (flags.code !== 0) {
    return {
      kind: "missing",
      reason: "libyang's headers are not installed (Debian and Ubuntu: libyang2-dev, pkg-config)",
    };
  }
  const program = join(folder, "libyang-diff");
  const source = fileURLToPath(new URL("libyang-diff.c", import.meta.url));
  const libraries = flags.stdout.split(/\s+/).filter((flag) => flag !== "");
  const { code, stderr } = await runProgram("cc", ["-O2", "-o", program, source, ...libraries]);
  if (code === 0) return { kind: "built", program };
  if (code === 127) return { kind: "missing", reason: "there is no C compiler `cc` (Debian and Ubuntu: gcc)" };
  return { kind: "missing", reason: `libyang-diff.c does not compile with this libyang: ${stderr.trim().slice(-500)}` };
}
