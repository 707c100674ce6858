/** Turns the commit that a request names into the form that is stored with its put. */
import { type CommitHistory, type DocumentNames, type PutCommit, shortCommit } from "../../../contract/commit.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { isAtOrBelow } from "../../../model/path.ts";
import { type RequestError, conflict } from "../../base/request-error.ts";
import { appliedTo } from "../../base/stored/origins.ts";
import { fileCommits } from "./file-commits.ts";
import type { NamedCommit } from "../../base/forges/repositories.ts";
import type { CommitDiagnosticCode } from "./uncommitted-put.ts";

export interface PutContent extends DocumentNames {
  readonly directories: readonly string[];
}

export async function putCommit(store: GraphStore, named: NamedCommit, content: PutContent): Promise<PutCommit> {
  const { link, ancestors, authors, unmerged } = named;
  const present = await trackedOrigins(store, content.services);
  const checked = [...new Set([...content.directories, ...present])].sort();
  const { directories } = content;
  const ofFiles = directories.length > 0 ? [] : await fileCommits(store, content);
  const missing = [...appliedTo(store, checked), ...ofFiles]
    .map(({ commit }) => commit)
    .filter((commit) => commit !== link.id && !ancestors.includes(commit));
  const [first] = missing;
  if (first !== undefined && named.shallow === true && named.allowDiverged !== true)
    throw shallowClone(`commit ${shortCommit(link.id)} descends from ${shortCommit(first)}, the last applied commit`);
  const history: CommitHistory = { format: "tenure-commit-history/1", ancestors };
  // Origins below a directory are put with it.
  const below = appliedTo(store, directories)
    .map(({ origin }) => origin)
    .filter((origin) => directories.some((each) => isAtOrBelow(origin, each)));
  return {
    link,
    checked,
    origins: [...new Set([...directories, ...below])],
    history: await store.documents.put(canonicalJson(history)),
    authors,
    overrides: named.allowDiverged === true && missing.length > 0 ? [...new Set(missing)] : undefined,
    unmerged,
  };
}

export function shallowClone(question: string): RequestError {
  return conflict(
    "shallow-clone",
    `the clone is shallow, so it does not show whether ${question}`,
    "fetch the whole history: git fetch --unshallow, or fetch-depth: 0 or GIT_DEPTH: 0 in the CI job",
  );
}

/** For a put without a commit that `refuseUncommitted` does not check. */
export async function uncheckedWarnings(store: GraphStore, content: PutContent): Promise<readonly Diagnostic[]> {
  const origins = [...content.directories, ...(await trackedOrigins(store, content.services))];
  return appliedTo(store, origins).map(({ origin, commit }) => ({
    code: "commit-missing" satisfies CommitDiagnosticCode,
    severity: "warning",
    message: `${origin} was last put from commit ${shortCommit(commit)}; this put names no commit and may undo it`,
    places: [],
    remedy: "add --commit HEAD",
  }));
}

/** The origins with a commit from which these services were put. */
async function trackedOrigins(store: GraphStore, names: readonly string[]): Promise<readonly string[]> {
  if (store.origins.table.length === 0) return [];
  const submitted = new Set(names);
  const from = (await store.services()).flatMap(({ name, details }) =>
    submitted.has(name) ? (details?.origin ?? []) : [],
  );
  return store.origins.table.map(({ origin }) => origin).filter((root) => from.some((each) => isAtOrBelow(each, root)));
}
