import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeFiles } from "../../../client/cli/pulls/pulled-directory.ts";

test("a pull leaves no temporary file if it cannot replace a file", async () => {
  const folder = mkdtempSync(join(tmpdir(), "tenure-pulled-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "r1.yaml"));
  const written = writeFiles(folder, { files: [] }, [{ path: "r1.yaml", text: "new", documents: [] }]);
  await expect(written).rejects.toThrow("cannot write");
  expect(readdirSync(folder)).toEqual(["r1.yaml"]);
});
