import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { readServiceFiles } from "../../../client/cli/services/service-files.ts";
import { testFolder } from "../../support/graph-bodies.ts";

const PROCEDURE = "kind: procedure\nname: work\nsteps: [{ put: drain.yaml }]\n";

test("a directory procedures holds services only if it is known never to have had a procedure", async () => {
  const root = testFolder();
  const git = (...words) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.net", ...words], { cwd: root });
  const put = async (folder = root, session = undefined) =>
    (await readServiceFiles([folder], {}, session)).files.map(({ name }) => basename(name));
  mkdirSync(join(root, "procedures"));
  for (const name of ["core.yaml", "procedures/drain.yaml"]) writeFileSync(join(root, name), "name: any\n");
  const services = ["core.yaml", "drain.yaml"];
  const withoutGit = { terminal: { environment: { PATH: root } } };
  expect(await put(root, withoutGit)).toEqual(services);
  git("init", "--quiet");
  expect(await put()).toEqual(services);
  git("add", ".");
  git("commit", "--quiet", "-m", "Add services");
  expect(await put()).toEqual(services);
  await expect(put(root, withoutGit)).rejects.toThrow(/cannot tell .*: git is not installed/u);

  writeFileSync(join(root, "procedures/work.yaml"), PROCEDURE);
  expect(await put()).toEqual(["core.yaml"]);

  git("add", ".");
  git("commit", "--quiet", "-m", "Add a procedure");
  rmSync(join(root, "procedures/work.yaml"));
  await expect(put()).rejects.toThrow("drain.yaml is left");

  git("commit", "--quiet", "--all", "-m", "Delete the procedure");
  const shallow = testFolder();
  git("clone", "--quiet", "--depth=1", `file://${root}`, shallow);
  await expect(put(shallow)).rejects.toThrow("the clone is shallow");
  writeFileSync(join(root, ".git/HEAD"), "damaged");
  await expect(put()).rejects.toThrow("cannot tell");
});
