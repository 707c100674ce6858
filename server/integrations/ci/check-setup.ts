/** `ci check`: tries each right that the server needs on the forge, and reads the branch's protection. */
import type { CiCheckView } from "../../../contract/api/ci/views.ts";
import { matchesWildcard } from "../../../model/wildcard.ts";
import type { Repository } from "../../base/forges/repositories.ts";
import type { BranchProtection } from "../../base/forges/forge.ts";
import type { RepositorySettings } from "../../base/forges/settings.ts";
import { RequestError } from "../../base/request-error.ts";
import { statusName } from "./publish.ts";

type Check = CiCheckView["checks"][number];

export async function checkSetup({ forge, settings }: Repository, pullRequest?: number): Promise<CiCheckView> {
  const { branch, name: repository } = settings;
  const checks: Check[] = [];
  async function attempt<T>(name: string, work: () => Promise<T>): Promise<T | undefined> {
    try {
      const found = await work();
      checks.push({ name, result: "ok" });
      return found;
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      const { code, message, remedy } = error.body;
      checks.push({ name, result: "failed", code, message, remedy });
      return undefined;
    }
  }

  const head = await attempt(`read ${branch}`, () => forge.branchHead(branch));
  if (head === undefined) return { repository, checks };
  await attempt("compare commits", () => forge.descendsFrom(head, head));
  const status = { state: "success", context: "tenure/check", description: "Tenure can set statuses" } as const;
  await attempt(`set a status on ${branch}`, () => forge.setStatus(head, status, { branch }));
  const number = pullRequest ?? (await attempt("list pull requests", () => forge.newestPullRequest()));
  if (number === undefined) {
    const [message, remedy] = ["not tried without a pull request", "open one, and repeat the check"];
    checks.push({ name: "read reviews and comment", result: "warning", message, remedy });
  } else {
    const name = `pull request ${String(number)}`;
    await attempt(`read ${name}`, () => forge.pullRequest(number));
    await attempt(`read the reviews of ${name}`, () => forge.reviews(number));
    await attempt(`comment on ${name}`, () => forge.putComment(number, "check", "`tenure ci check` can comment here."));
  }
  const protection = await attempt(`read the protection of ${branch}`, () => forge.protection(branch));
  return { repository, checks: protection === undefined ? checks : [...checks, mergeGate(settings, protection)] };
}

function mergeGate(settings: RepositorySettings, { isProtected, required }: BranchProtection): Check {
  const { branch, kind, reviewStatus, apply } = settings;
  const name = "statuses gate the merge";
  if (!isProtected)
    return { name, result: "warning", message: `${branch} is not protected`, remedy: "protect it on the forge" };
  const named = [...new Set(required.flatMap((each) => /^tenure\/\S+ \((.+)\)$/u.exec(each)?.[1] ?? []))];
  const needed = ["plan", ...(reviewStatus ? ["review"] : []), ...(apply === "before-merge" ? ["apply"] : [])];
  const missing = (settings.directories ?? (named.length > 0 ? named : ["DIR"]))
    .flatMap((directory) => needed.map((check) => statusName(check, directory)))
    .filter((status) => !required.some((each) => matchesWildcard(each, status)));
  if (missing.length === 0) return { name, result: "ok" };
  const remedy = kind === "gitlab" ? 'enable "Pipelines must succeed"' : `require them in the protection of ${branch}`;
  return { name, result: "warning", message: `a merge does not need ${missing.join(", ")}`, remedy };
}
