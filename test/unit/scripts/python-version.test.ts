import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { NEEDED_PYTHON, pythonProblem } from "../../../scripts/lib/python.mjs";

const folder = mkdtempSync(join(tmpdir(), "tenure-python-"));
afterAll(() => rmSync(folder, { recursive: true }));

function python(version: string): string {
  const program = join(folder, version);
  writeFileSync(program, `#!/bin/sh\necho Python ${version}\n`, { mode: 0o755 });
  return program;
}

test.for([`${NEEDED_PYTHON}.0rc1`, "3.100.2", "4.0.0"])("the set-up accepts Python %s", async (version) => {
  expect(await pythonProblem(python(version))).toBeUndefined();
});

test.for(["3.9", "3.11"])("the set-up refuses Python %s, and names that version", async (version) => {
  const program = python(`${version}.2`);
  expect(await pythonProblem(program)).toBe(`${program} is Python ${version}`);
});

test("the set-up names a Python that is not installed", async () => {
  expect(await pythonProblem(join(folder, "absent"))).toMatch(/absent does not run as Python: .*ENOENT/u);
});
