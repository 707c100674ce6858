import { existsSync, realpathSync } from "node:fs";
import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { bundleWorkflowCode, DefaultLogger } from "@temporalio/worker";
import { modulePath } from "../runtime/package-root.ts";
import { dataConverterPaths } from "./temporal/data-converter.ts";
import { workflowBundlePath } from "./temporal/workflow-bundle-path.ts";

/**
 * Bundles `workflows/` for Temporal's sandbox ahead of time, which cuts a worker's start from seconds to half a second.
 *
 * A process that has loaded LadybugDB must never do this: its library is loaded with global symbols, after which the
 * compiler behind the bundler no longer loads. So the bundle is made at build time (`npm run build`) and in the test
 * runner's own process, and the worker that opens the graph only reads the file.
 */

export { workflowBundlePath };

/** The module whose exported functions are the workflows. */
export const defaultWorkflowsPath = modulePath("workflows/index");

/** Guards inside the sandbox: workflow results, query results and what cannot be read. */
const interceptorsPath = modulePath("workflows/interceptors");

/**
 * The SDK captures and source-maps a stack for every promise, which is most of the work of a large rollout. With one
 * frame an error still names its place. It has no line break, which would shift the source map.
 */
const SHORT_STACKS = "Error.stackTraceLimit = 1;";

export interface BuildWorkflowBundleOptions {
  /** Module that exports the workflow functions; default: `workflows/index` beside this file. */
  readonly workflowsPath?: string;
  /** Where the bundle goes; default: `dist/workflow-bundle.js`. */
  readonly outputPath?: string;
}

/**
 * Writes the workflow bundle and returns its absolute path. The file appears whole or not at all, so a worker that
 * starts meanwhile reads the old bundle or the new one.
 *
 * Rejects when workflow code reaches a module that the sandbox forbids (`node:crypto`, files, a provider, ...); the
 * message names the module and who imports it.
 */
export async function buildWorkflowBundle(options: BuildWorkflowBundleOptions = {}): Promise<string> {
  const { outputPath = workflowBundlePath, workflowsPath = defaultWorkflowsPath } = options;
  // The bundler logs why it failed and throws without the reason, so the log is kept for the error.
  const problems: string[] = [];
  const logger = new DefaultLogger("WARN", ({ level, message }) => {
    if (level === "ERROR") problems.push(message);
    else process.stderr.write(`workflow bundle: ${message}\n`);
  });
  // Converters and interceptors are part of the bundle; the worker that loads it is given the same converters by path.
  const bundleOptions = {
    workflowsPath,
    ...dataConverterPaths,
    workflowInterceptorModules: [interceptorsPath],
    logger,
  };
  const { code } = await bundleWorkflowCode(bundleOptions).catch((cause: unknown) => {
    throw new Error(`the workflows cannot run in Temporal's sandbox: ${explain(problems, cause)}`, { cause });
  });
  await mkdir(dirname(outputPath), { recursive: true });
  const partial = `${outputPath}.${process.pid}.partial`;
  try {
    // The worker reads the SDK's version from the first line.
    await writeFile(partial, code.replace("\n", `\n${SHORT_STACKS}`));
    await rename(partial, outputPath);
  } finally {
    await rm(partial, { force: true });
  }
  return outputPath;
}

/** The bundler's findings without its listing of everything that did bundle, and without stacks. */
function explain(problems: readonly string[], cause: unknown): string {
  const lines = problems
    .flatMap((text) => text.slice(Math.max(0, text.indexOf("ERROR in"))).split("\n"))
    .filter((line) => line.trim() !== "" && !/^\s+at /.test(line));
  return lines.length > 0 ? lines.join("\n") : String(cause);
}

/** True when this file is the program that Node was started with. */
function isMain(): boolean {
  const started = process.argv[1];
  return started !== undefined && existsSync(started) && realpathSync(started) === realpathSync(import.meta.filename);
}

if (isMain()) {
  if (existsSync(defaultWorkflowsPath)) {
    process.stderr.write(`workflow bundle: ${await buildWorkflowBundle()}\n`);
  } else {
    process.stderr.write("workflow bundle: there are no workflows to bundle\n");
  }
}
