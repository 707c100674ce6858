import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openClone } from "../../../client/cli/ci/git-checkout.ts";
import { GIT_ENVIRONMENT, git } from "../../support/forge/mock-git.ts";

test("a directory whose own files form a Git repository is refused", async () => {
  const root = await mkdtemp(join(tmpdir(), "tenure-clone-"));
  onTestFinished(() => rm(root, { recursive: true }));
  git(root, ["init", "--template="]);
  git(root, ["init", "--template=", "--bare", "network"]);
  git(root, ["config", "--file", "network/config", "core.bare", "false"]);
  git(root, ["config", "--file", "network/config", "core.worktree", "."]);
  const session = { terminal: { environment: GIT_ENVIRONMENT } };
  await expect(openClone(session, [join(root, "network")])).rejects.toMatchObject({ body: { code: "git" } });
});
