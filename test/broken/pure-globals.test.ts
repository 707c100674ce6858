import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createFileSystemLayer } from "typescript/fs";
import { API } from "typescript/sync";
import { beforeAll, describe, expect, test } from "vitest";

/**
 * The compiler settings of the pure folders leave the machine undeclared: code there that reaches for files, timers,
 * the console or the process does not compile. The probes exist in memory only.
 */

const root = join(import.meta.dirname, "..", "..");

/** Name of a probe -> its text. Each of the first group must not compile, each of the second must. */
const refused = {
  "node-fs": 'import { readFileSync } from "node:fs";\nexport const probe = readFileSync;\n',
  "bare-fs": 'import { readFileSync } from "fs";\nexport const probe = readFileSync;\n',
  timer: "setTimeout(() => undefined, 1);\nexport {};\n",
  console: 'console.log("");\nexport {};\n',
  process: "export const probe = process.pid;\n",
  buffer: 'export const probe = Buffer.from("");\n',
  fetch: 'export const probe = fetch("");\n',
  url: 'export const probe = new URL("http://localhost");\n',
  temporal: "export const probe = Temporal.Now.instant();\n",
  "not-in-node": "export const probe = Math.sumPrecise([1]);\n",
  enum: "export enum Probe { One }\n",
  "parameter-property": "export class Probe { constructor(readonly one: number) {} }\n",
};
const accepted = {
  text: 'export const probe = new TextDecoder().decode(new TextEncoder().encode("x"));\n',
  language: "export const probe = new Map([[1n, [1, 2].map(String)]]);\n",
  recent:
    "export const probe = new Map<string, Uint8Array>().getOrInsertComputed('a', Uint8Array.fromHex).toBase64();\n",
};

const projects = [
  {
    config: "tsconfig.pure.json",
    folders: ["model", "codec", "plan", "hosts", "resources", "services", "analysis", "contract"],
  },
  { config: "tsconfig.workflows.json", folders: ["workflows"] },
];

/** Path of a probe -> the compiler's messages. */
const messages = new Map<string, readonly string[]>();
const probePath = (folder: string, name: string) => join(root, folder, `probe-${name}.ts`);

beforeAll(() => {
  using compiler = new API({ cwd: root });
  for (const { config, folders } of projects) {
    const probes = folders.flatMap((folder) =>
      Object.entries({ ...refused, ...accepted }).map(([name, text]) => [probePath(folder, name), text] as const),
    );
    // With the real files beside the probes, so that a type package which one of them drags in would show.
    const { fileNames, options } = compiler.parseConfigFile(join(root, config));
    const rootFiles = [...fileNames, ...probes.map(([path]) => path)];
    const compilerOptions = { ...options, noEmit: true, incremental: false, composite: false };
    const [program] = compiler.createSnapshot({
      fileSystem: createFileSystemLayer(probes),
      createPrograms: [{ rootFiles, compilerOptions }],
    }).operation.createdPrograms;
    for (const [path] of probes) {
      const diagnostics = [...program.getSyntacticDiagnostics(path), ...program.getSemanticDiagnostics(path)];
      messages.set(
        path,
        diagnostics.map(({ text }) => text),
      );
    }
  }
});

describe.each(projects.flatMap(({ folders }) => folders))("%s", (folder) => {
  test.each(Object.keys(refused))("%s does not compile", (name) => {
    expect(messages.get(probePath(folder, name))).toHaveLength(1);
  });

  test.each(Object.keys(accepted))("%s compiles", (name) => {
    expect(messages.get(probePath(folder, name))).toEqual([]);
  });
});

test("the pure projects hold exactly the pure folders", () => {
  for (const { config, folders } of projects) {
    const { include } = JSON.parse(readFileSync(join(root, config), "utf8")) as {
      include: readonly string[];
    };
    expect(include).toEqual(["pure-globals.d.ts", ...folders.map((folder) => `${folder}/**/*.ts`)]);
  }
});
