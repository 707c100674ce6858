/** The configured repositories, and the users behind their commits. */
import type { Checkout } from "../../../contract/api/ci/commits.ts";
import type { Forge } from "./forge.ts";
import { openForge } from "./open-forge.ts";
import { type RepositorySettings, userOf } from "./settings.ts";
import type { PutCommit } from "../../../contract/commit.ts";

export interface Repository {
  readonly settings: RepositorySettings;
  readonly forge: Forge;
}

export interface NamedCommit
  extends Pick<Checkout, "ancestors" | "shallow">,
    Pick<PutCommit, "link" | "authors" | "unmerged"> {
  readonly allowDiverged?: boolean | undefined;
}

export function openRepositories(all: readonly RepositorySettings[], signal: AbortSignal): readonly Repository[] {
  return all.map((settings) => ({ settings, forge: openForge(settings, { signal }) }));
}

/** `remote` is `HOST/PROJECT`. A forge may be served below a path, which an SSH remote lacks. */
export function repositoryAt(repositories: readonly Repository[], remote = ""): Repository | undefined {
  const text = remote.toLowerCase();
  return repositories.find(({ settings: { url, project } }) => {
    const { hostname, pathname } = new URL(url);
    return [hostname, hostname + pathname.replace(/\/$/u, "")].some(
      (base) => text === `${base}/${project}`.toLowerCase(),
    );
  });
}

/**
 * The users behind logins and e-mail addresses. An unmapped one stands for the user of the same name: that can only
 * refuse an approval, never give one.
 */
export function authorNames(repositories: readonly Repository[], identities: readonly string[]): readonly string[] {
  const names = identities.flatMap((identity) => {
    const login = /^(?:\d+[+-])?([^@]+)@(?:users\.)?noreply\./iu.exec(identity)?.[1];
    const users = repositories.flatMap(
      ({ settings }) => userOf(settings, identity) ?? (login === undefined ? undefined : userOf(settings, login)) ?? [],
    );
    return users.length > 0 ? users : [identity];
  });
  return [...new Set(names)].sort();
}

export function localCommit(repositories: readonly Repository[], checkout: Checkout): NamedCommit {
  const { id, ancestors, shallow, authors = [], remote } = checkout;
  const url = repositoryAt(repositories, remote)?.forge.commitUrl(id);
  return { link: { id, url }, ancestors, shallow, authors: authorNames(repositories, authors) };
}
