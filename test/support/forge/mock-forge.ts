/** Mocks of GitHub and GitLab on loopback, written from their documentation and GitLab's source. A page holds two rows. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { repositoriesSchema } from "../../../server/base/forges/settings.ts";
import { LOGINS, type ForgeLab } from "./forge-lab.ts";
import { type StubReply, startStub } from "../http-stub.ts";
import { TOKEN } from "./mock-access.ts";
import { git } from "./mock-git.ts";
import { githubReply } from "./mock-github.ts";
import { gitlabReply } from "./mock-gitlab.ts";
import { MockRepository } from "./mock-repository.ts";

export interface MockForge extends ForgeLab {
  readonly repository: MockRepository;
  /** Deleted by `close`. With `hasGit`, it is a bare repository. */
  readonly folder: string;
  /** Set it to change the replies, before they are split into pages. */
  alter: (path: string, reply: StubReply) => StubReply | undefined;
  close(): Promise<void>;
}

const PAGE = 2;

export async function startMockForge(
  kind: "github" | "gitlab",
  { name = "intent", hasGit = false } = {},
): Promise<MockForge> {
  const folder = await mkdtemp(join(tmpdir(), "tenure-forge-"));
  if (hasGit) git(folder, ["init", "--bare", "--template="]);
  const repository = new MockRepository(hasGit ? folder : undefined);
  const project = kind === "github" ? "net/intent" : "net/core/intent";
  const [prefix, replyTo] =
    kind === "github"
      ? [/^\/api\/v3(\/repos\/net\/intent|(?=\/(users?|app)\b))/u, githubReply]
      : [/^\/api\/v4(\/projects\/net%2Fcore%2Fintent|(?=\/user$))/u, gitlabReply];
  const stub = await startStub(({ method = "", url = "", headers }, sent) => {
    const { pathname, searchParams: query } = new URL(url, stub.url);
    const path = pathname.replace(prefix, "");
    const body = JSON.parse(sent || "{}") as Record<string, string>;
    const request = `${method} ${path}`;
    const found =
      repository.access[kind](request, headers.authorization?.replace("Bearer ", "") ?? "") ??
      (path === pathname ? undefined : replyTo(repository, request, body, query));
    const reply = forge.alter(path, found ?? { status: 404, body: { message: "Not Found" } });
    if (reply === undefined || !Array.isArray(reply.body)) return reply;
    const page = Number(query.get("page") ?? 1);
    const next = page * PAGE < reply.body.length ? String(page + 1) : "";
    const paging = {
      ...(next !== "" && { link: `<${stub.url}${pathname}?page=${next}>; rel="next"` }),
      ...(kind === "gitlab" && { "x-next-page": next, "x-total": String(reply.body.length) }),
    };
    // GitLab removes hidden rows after it has counted and paged them.
    return {
      headers: { ...paging, ...reply.headers },
      body: reply.body.slice((page - 1) * PAGE, page * PAGE).filter((row) => row !== null),
    };
  });
  await writeFile(join(folder, "token"), TOKEN, { mode: 0o600 });
  const users = Object.fromEntries(
    LOGINS.flatMap((login) => [
      [login, login],
      [`${login}@example.net`, login],
    ]),
  );
  const [settings] = repositoriesSchema.parse([
    { name, kind, url: stub.url, project, token: `file:${folder}/token`, users },
  ]);
  if (settings === undefined) throw new Error("no settings");
  const forge: MockForge = {
    ...repository.actions({ fastForward: kind === "gitlab" }),
    settings,
    repository,
    folder,
    alter: (_path, reply) => reply,
    async close() {
      stub.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
  return forge;
}
