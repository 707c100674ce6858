import { readdir, stat } from "node:fs/promises";
import { basename, dirname, resolve } from "node:path";
import { z } from "zod";
import { type Trace, trace } from "../model/trace.ts";
import type { YangSource } from "../model/yang/compile-yang.ts";
import { quirks } from "./datastore/quirks.ts";
import { frontEndOptionsSchema } from "./protocols/front-ends.ts";
import { familyNames } from "./families/families.ts";
import { faultListSchema } from "./faults/fault-schema.ts";
import type { NamedShell } from "./kept-shell.ts";
import { RELEASES, platformOf } from "./shell/releases.ts";
import { startingConfig } from "./shell/starting-config.ts";
import { type SimulatorOptions, SimulatorError } from "./simulator.ts";
import { reportModes, withDefaultsModes } from "./datastore/with-defaults.ts";
import { InputLimitError, readLossyFile } from "../runtime/user-file.ts";
import { INPUT_LIMITS, type InputLimit } from "../model/input-limits.ts";

const offered = z.enum(["offered", "none"]).exactOptional();

const configSchema = frontEndOptionsSchema.extend({
  name: z.string().min(1),
  /** YANG files or directories; like all files, relative to the configuration file. */
  modules: z.array(z.string()).min(1),
  implement: z.array(z.string()).exactOptional(),
  features: z.record(z.string(), z.array(z.string())).exactOptional(),
  family: z.enum(familyNames).exactOptional(),
  /** The name of a built-in profile. Its family, if it has one, is the default of `family`. */
  profile: z.string().optional(),
  recorded: z.boolean().exactOptional(),
  hello: z.array(z.string()).exactOptional(),
  mirrors: z.array(z.array(z.string()).min(2)).exactOptional(),
  users: z
    .array(
      z.strictObject({
        name: z.string(),
        password: z.string().exactOptional(),
        publicKey: z.string().exactOptional(),
        token: z.string().exactOptional(),
      }),
    )
    .min(1),
  port: z.int().min(0).max(65_535).default(0),
  hostKeyFile: z.string().optional(),
  initialConfigFile: z.string().optional(),
  withDefaults: z.enum(withDefaultsModes).exactOptional(),
  offer: z
    .strictObject({
      bases: z
        .array(z.enum(["1.0", "1.1"]))
        .min(1)
        .exactOptional(),
      candidate: offered,
      writableRunning: offered,
      startup: z.enum(["offered", "none", "copy-only", "unadvertised", "hidden"]).exactOptional(),
      saveRpc: z
        .strictObject({
          namespace: z.string(),
          name: z.string(),
          parameter: z.string().exactOptional(),
          result: z.string().exactOptional(),
        })
        .exactOptional(),
      confirmedCommit: z.enum(["1.1", "1.0", "none"]).exactOptional(),
      validate: z.enum(["1.1", "1.0", "none"]).exactOptional(),
      rollbackOnError: offered,
      notifications: offered,
      withDefaults: z
        .strictObject({
          basicMode: z.enum(withDefaultsModes),
          alsoSupported: z.array(z.enum(reportModes)),
          capability: z.enum(["offered", "none"]),
        })
        .exactOptional(),
      monitoring: offered,
      yangLibrary: z.enum(["offered", "none", "as-module", "1.1"]).exactOptional(),
    })
    .default({}),
  quirks: z.array(z.enum(quirks)).default([]),
  faults: faultListSchema.default([]),
  stateDelayMs: z.int().min(0).exactOptional(),
  maxChunkBytes: z.int().positive().exactOptional(),
});

function checked<T>(schema: z.ZodType<T>, value: unknown, file: string): T {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw new SimulatorError(`${file}: ${z.prettifyError(parsed.error)}`);
}

/**
 * Reads the configuration of a simulator process: JSON with the fields of `SimulatorOptions`, files in place of long texts (`modules`,
 * `hostKeyFile`, `initialConfigFile`). Throws a SimulatorError that names the file and every field that is wrong.
 */
export async function readSimulatorConfig(file: string): Promise<SimulatorOptions> {
  const read = (name: string, limit: InputLimit): Promise<string> => readText(resolve(dirname(file), name), limit);
  const { modules, hostKeyFile, initialConfigFile, profile, ...rest } = checked(
    configSchema,
    parseJson(await readText(file, INPUT_LIMITS.simulator), file),
    file,
  );
  const sources = await readModules(modules.map((name) => resolve(dirname(file), name)));
  const family = familyNames.find((name) => profile?.startsWith(name));
  return {
    ...(family && { family }),
    ...rest,
    modules: sources,
    ...(hostKeyFile === undefined ? {} : { hostKey: await read(hostKeyFile, INPUT_LIMITS.secret) }),
    ...(initialConfigFile === undefined ? {} : { initialConfigXml: await read(initialConfigFile, INPUT_LIMITS.data) }),
  };
}

export async function readTrace(file: string): Promise<Trace> {
  return checked(trace, parseJson(await readText(file, INPUT_LIMITS.simulator), file), file);
}

const shellSchema = z.strictObject({
  name: z.string().min(1),
  shell: z.enum(RELEASES),
  users: z.tuple([z.strictObject({ name: z.string(), password: z.string() })], { error: "a shell has one user" }),
  port: z.int().min(1).max(65_535).exactOptional(),
  initialConfigFile: z.string().optional(),
  management: z.strictObject({ interface: z.string(), uplink: z.string(), client: z.ipv4() }).partial().optional(),
});

/** Undefined if the file describes a YANG device. */
export async function readShellConfig(file: string): Promise<NamedShell | undefined> {
  const given = parseJson(await readText(file, INPUT_LIMITS.simulator), file);
  if (typeof given !== "object" || given === null || !("shell" in given)) return undefined;
  const { shell: release, users, initialConfigFile, ...rest } = checked(shellSchema, given, file);
  const config =
    initialConfigFile === undefined
      ? startingConfig(release, rest.name)
      : await readText(resolve(dirname(file), initialConfigFile), INPUT_LIMITS.cliText);
  return { ...rest, platform: platformOf(release), release, user: users[0], config };
}

/** Reads YANG files; a directory stands for all `.yang` files below it. */
export async function readModules(paths: readonly string[]): Promise<readonly YangSource[]> {
  const sources: YangSource[] = [];
  for (const path of paths) {
    for (const file of await yangFiles(path))
      sources.push({ name: basename(file), text: await readText(file, INPUT_LIMITS.yang) });
  }
  return sources;
}

function readText(file: string, limit: InputLimit): Promise<string> {
  return readLossyFile(file, limit).catch((error: unknown) => {
    throw error instanceof InputLimitError ? new SimulatorError(error.message) : error;
  });
}

async function yangFiles(path: string): Promise<readonly string[]> {
  if (!(await stat(path)).isDirectory()) return [path];
  const names = await readdir(path, { recursive: true });
  return names
    .filter((name) => name.endsWith(".yang"))
    .sort()
    .map((name) => resolve(path, name));
}

function parseJson(text: string, file: string): unknown {
  try {
    return JSON.parse(text.replace(/^\uFEFF/u, ""));
  } catch (error) {
    throw new SimulatorError(`${file}: ${error instanceof Error ? error.message : String(error)}`);
  }
}
