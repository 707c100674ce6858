/** A server with users, whose repositories are on real Gitea and on the mocks of GitHub and GitLab. */
import { join } from "node:path";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { type Site, startSite } from "../pipeline-site.ts";
import { type CliOutcome, runInProcess } from "../run-cli.ts";
import { type GiteaRepository, createRepository } from "./gitea-repository.ts";
import type { Gitea } from "./gitea-server.ts";
import { type MockForge, startMockForge } from "./mock-forge.ts";

const USERS = {
  ci: ["operator"],
  alice: ["admin"],
  bob: ["approver"],
  carol: ["approver"],
  tenure: ["viewer"],
};
type User = keyof typeof USERS;
const DEVICES = ["r1", "r2", "r3", "r4"] as const;

export interface CiSite {
  readonly site: Site;
  readonly repository: GiteaRepository;
  readonly mocks: Readonly<Record<"github" | "gitlab", MockForge>>;
  readonly devices: Readonly<Record<(typeof DEVICES)[number], Simulator>>;
  readonly run: (user: User, argv: readonly string[], environment?: Record<string, string>) => Promise<CliOutcome>;
  /** The result or the error of a command with `--json`. */
  readonly json: <T>(user: User, ...argv: string[]) => Promise<T>;
  /** A request with CI's token. */
  readonly call: <T>(path: string, body?: object) => Promise<T>;
}

export async function startCiSite(gitea: Gitea): Promise<CiSite> {
  const repository = await createRepository(gitea, "flow");
  const mocks = { github: await startMockForge("github"), gitlab: await startMockForge("gitlab") };
  const repositories = [
    { ...repository.settings, users: { ...repository.settings.users, "carol@home.example": "carol" } },
    ...Object.entries(mocks).map(([name, { settings }]) => ({
      ...settings,
      name,
      directories: ["net/", "ams", "fra"],
    })),
  ];
  const site = await startSite({ config: { repositories } });
  for (const mock of Object.values(mocks)) site.atEnd(() => mock.close());
  const [r1, r2, r3, r4] = await site.imported(DEVICES);
  return { site, repository, mocks, devices: { r1, r2, r3, r4 }, ...(await addUsers(site, USERS)) };
}

export async function addUsers(
  site: Site,
  users: Partial<typeof USERS>,
): Promise<Pick<CiSite, "run" | "json" | "call">> {
  const tokens = new Map<string, string>();
  for (const [name, roles] of Object.entries(users)) {
    await site.api.post("/users", { name, roles });
    tokens.set(name, (await site.api.post<{ token: string }>("/tokens", { user: name })).token);
  }
  const address = async (): Promise<string> => (await readApiAccess(site.folder))?.address ?? "";
  const run: CiSite["run"] = async (user, argv, environment) =>
    runInProcess(argv, {
      TENURE_URL: await address(),
      TENURE_TOKEN: tokens.get(user) ?? "",
      TENURE_HOME: join(site.folder, "absent"),
      ...environment,
    });
  return {
    run,
    async json<T>(user: User, ...argv: string[]) {
      const { out, err } = await run(user, [...argv, "--json"]);
      return JSON.parse(out || err) as T;
    },
    async call<T>(path: string, body?: object) {
      const headers = { authorization: `Bearer ${tokens.get("ci") ?? ""}`, "content-type": "application/json" };
      const request = body === undefined ? { headers } : { headers, method: "POST", body: JSON.stringify(body) };
      return (await (await fetch(`${await address()}/v1${path}`, request)).json()) as T;
    },
  };
}
