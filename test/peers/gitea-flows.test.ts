/** Pull requests from their first push to the devices, on real Gitea. */
import { afterAll, beforeAll } from "vitest";
import { badWeek } from "../support/forge/bad-week.ts";
import { changeWeek } from "../support/forge/change-week.ts";
import { procedureFlow } from "../support/forge/procedure-flow.ts";
import { pullFlow } from "../support/forge/pull-flow.ts";
import { pullRequestFlow } from "../support/forge/pull-request-flow.ts";
import { type Gitea, missingGitea, startGitea } from "../support/forge/gitea-server.ts";
import { describePeer } from "../support/peer-suite.ts";

describePeer("Gitea", missingGitea, () => {
  let gitea: Gitea;
  beforeAll(async () => {
    gitea = await startGitea({ pageSize: 2 });
  });
  afterAll(() => gitea.close());

  pullRequestFlow(() => gitea);
  procedureFlow(() => gitea);
  pullFlow(() => gitea);
  const isLong = process.env["TENURE_TEST_LONG"] !== undefined;
  if (isLong) badWeek(() => gitea);
  changeWeek(() => gitea, isLong ? ["after-merge", "before-merge"] : ["after-merge"]);
});
