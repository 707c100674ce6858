/** The checkout of the tendcf contract that `TENDCF_DIR` names. It is only read, and nothing of it is kept here. */
import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, it } from "vitest";
import { parse } from "yaml";
import { type ContractSchemas, readContractSchemas } from "../../hosts/contract-schemas.ts";
import { packageRoot } from "../../runtime/package-root.ts";
import type { Json } from "./changed-json.ts";
import { valueOf } from "./results.ts";

const python = join(packageRoot, ".venv", "bin", "python");

export interface Tendcf {
  readonly folder: string;
  readonly schemas: ContractSchemas;
  /** A file of it, as text. */
  text(name: string): string;
  /** A YAML or JSON file of it, as data. */
  data(name: string): Json;
  /** The answers of `test/site/judge.py`, which describes the questions. */
  judge(questions: readonly object[]): readonly unknown[];
}

/** A suite against the contract; without it one skipped test says what was not compared. */
export function describeTendcf(name: string, suite: (tendcf: Tendcf) => void): void {
  const folder = process.env["TENDCF_DIR"] ?? "";
  if (folder === "") {
    it.skip(`TENDCF_DIR names no checkout of the tendcf contract: not tried: ${name}`, () => undefined);
    return;
  }
  const text = (file: string): string => readFileSync(join(folder, file), "utf8");
  const files = readdirSync(join(folder, "schema")).map((file) => ({ name: file, text: text(join("schema", file)) }));
  const tendcf: Tendcf = {
    folder,
    schemas: valueOf(readContractSchemas(files)),
    text,
    data: (file) => parse(text(file)) as Json,
    judge: (questions) => {
      const program = join(packageRoot, "test", "site", "judge.py");
      const options = { input: JSON.stringify(questions), encoding: "utf8", maxBuffer: 2 ** 28 } as const;
      const { status, stdout, stderr } = spawnSync(python, ["-B", program, folder], options);
      if (status !== 0) throw new Error(stderr);
      return JSON.parse(stdout) as readonly unknown[];
    },
  };
  describe(name, () => suite(tendcf));
}
