import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { readServiceFiles } from "../../../client/cli/services/service-files.ts";
import { testFolder } from "../../support/graph-bodies.ts";

const PROCEDURE = "kind: procedure\nname: work\nsteps: [{ put: drain.yaml }]\n";

test("a directory procedures holds services until it has had a procedure", async () => {
  const root = testFolder();
  const git = (...words) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.net", ...words], { cwd: root });
  const put = async () => (await readServiceFiles([root])).files.map(({ name }) => basename(name));
  mkdirSync(join(root, "procedures"));
  for (const name of ["core.yaml", "procedures/drain.yaml"]) writeFileSync(join(root, name), "name: any\n");
  expect(await put()).toEqual(["core.yaml", "drain.yaml"]);

  writeFileSync(join(root, "procedures/work.yaml"), PROCEDURE);
  expect(await put()).toEqual(["core.yaml"]);

  git("init", "--quiet");
  git("add", ".");
  git("commit", "--quiet", "-m", "Add a procedure");
  rmSync(join(root, "procedures/work.yaml"));
  await expect(put()).rejects.toThrow("drain.yaml is left");
});
