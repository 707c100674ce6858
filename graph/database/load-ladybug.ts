/**
 * Loads LadybugDB from the package for this platform, which has the binary and the same JavaScript as `lbug`. `lbug`
 * itself works only after its install script has copied that binary, and npm 12 blocks install scripts.
 */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import type * as Lbug from "lbug";
import { errorMessage } from "../../runtime/error-message.ts";
import { isClone } from "../../runtime/package-root.ts";
import { packageVersion } from "../../runtime/package-version.ts";

const PLATFORM_PACKAGE = `@ladybugdb/core-${process.platform}-${process.arch}`;

/** Throws one sentence if the binary is missing or cannot be loaded. */
export function loadLadybug(): typeof Lbug {
  const require = createRequire(import.meta.url);
  const main = platformMain(require);
  if (main === undefined || !existsSync(join(dirname(main), "lbugjs.node")))
    throw new Error(`LadybugDB's binary (${PLATFORM_PACKAGE}) is not installed; run: ${repairCommand()}`);
  try {
    return require(main) as typeof Lbug;
  } catch (cause) {
    const repair = `install any system library that it names, or run: ${repairCommand()}`;
    throw new Error(`cannot load LadybugDB's binary (${errorMessage(cause)}); ${repair}`, { cause });
  }
}

/** The package is an optional dependency of `lbug`, so it may be visible only from there. */
function platformMain(require: NodeJS.Require): string | undefined {
  try {
    return createRequire(require.resolve("lbug")).resolve(PLATFORM_PACKAGE);
  } catch {
    return undefined;
  }
}

/** Installing over an installation keeps its damaged packages. */
function repairCommand(): string {
  return isClone()
    ? "npm ci --include=optional"
    : `npm uninstall --global tenure && npm install --global --include=optional ./tenure-${packageVersion()}.tgz`;
}
