/** The `repositories` section of `config.yaml`. */
import { posix } from "node:path";
import { z } from "zod";
import { termName } from "../../../contract/api/ci/terms.ts";
import { secretReferenceSetting } from "../../../runtime/setting-schemas.ts";

const PUBLIC_URLS = { github: "https://github.com", gitlab: "https://gitlab.com", gitea: undefined };
const PROJECT = /^(?!.*\.git$)(?!(.*\/)?\.\.?(\/|$))[\w.-]+(\/[\w.-]+)+$/u;

const repositorySchema = z
  .strictObject({
    name: z.string().regex(/^[A-Za-z0-9][\w.-]{0,62}$/u, "expected letters, digits, dots, underscores and hyphens"),
    kind: z.enum(["github", "gitlab", "gitea"]),
    /** The forge's web address. */
    url: z
      .url({ protocol: /^https?$/u, abort: true })
      .refine((url) => !/^\w+:\/\/[^/?#]*@/u.test(url), "must not contain a user name or password")
      .refine(
        (url) => !/[?#]|\/api\/v\d\/*$|\/\/api\.github\.com/u.test(url),
        "expected the forge's web address, such as https://git.example.net",
      )
      .transform((url) => new URL(url).href.replace(/\/+$/u, ""))
      .optional(),
    /** Allows HTTP beyond loopback. */
    plaintext: z.boolean().optional(),
    project: z.string().regex(PROJECT, "expected OWNER/REPOSITORY, without .git"),
    token: secretReferenceSetting.optional(),
    /** A GitHub App. `id` is its App ID or client ID. */
    app: z
      .strictObject({ id: z.union([z.int().min(1), z.string().min(1)]), privateKey: secretReferenceSetting })
      .optional(),
    /** The protected branch, whose commits are applied. */
    branch: z.string().regex(/^\S+$/u, "expected a branch name").default("main"),
    /** With `before-merge`, a job applies a reviewed pull request, and only its success allows the merge. */
    apply: z.enum(["after-merge", "before-merge"]).default("after-merge"),
    /** Sets the status `tenure/review`. */
    reviewStatus: z.boolean().default(true),
    /** The terms that a pull request may state. Absent: `DEFAULT_TERMS`. */
    terms: z.array(termName).optional(),
    /** Seconds between two reads of the forge for new reviews. Each read covers one open pull request. */
    pollEvery: z.number().positive().max(3600).default(5),
    /** The directories that CI may plan, relative to the root. Absent: any. */
    directories: z
      .array(
        z
          .string()
          .min(1)
          .transform((path) => posix.normalize(path).replace(/\/$/u, "")),
      )
      .optional(),
    /** Tenure's user for each login or commit e-mail address. Keys are in lower case, because forges ignore case. */
    users: z
      .record(z.string().min(1), z.string().min(1))
      .refine((users) => isUnique(Object.keys(users)), "two logins differ only in case")
      .transform((users) => Object.fromEntries(Object.entries(users).map(([key, user]) => [key.toLowerCase(), user])))
      .default({}),
  })
  .refine(({ kind, project }) => kind === "gitlab" || project.split("/").length <= 2, {
    error: "expected OWNER/REPOSITORY; only GitLab has nested groups",
    path: ["project"],
  })
  .refine(({ kind, url }) => (url ?? PUBLIC_URLS[kind]) !== undefined, {
    error: "is required for Gitea",
    path: ["url"],
  })
  .refine(({ token, app }) => (token === undefined) !== (app === undefined), {
    error: "give either token or, for GitHub, app",
    path: ["token"],
  })
  .refine(({ kind, app }) => kind === "github" || app === undefined, { error: "is only for GitHub", path: ["app"] })
  .transform((settings) => ({ ...settings, url: settings.url ?? PUBLIC_URLS[settings.kind] ?? "" }));

export const repositoriesSchema = z
  .array(repositorySchema)
  .refine((all) => isUnique(all.map(({ name }) => name)), "two repositories have the same name")
  .default([]);

export type RepositorySettings = z.infer<typeof repositorySchema>;

/** The Tenure user of a login or e-mail address. An equal name is not enough: anyone may register it on a forge. */
export function userOf({ users }: RepositorySettings, loginOrEmail: string): string | undefined {
  const key = loginOrEmail.toLowerCase();
  return Object.hasOwn(users, key) ? users[key] : undefined;
}

function isUnique(names: readonly string[]): boolean {
  return new Set(names.map((name) => name.toLowerCase())).size === names.length;
}
