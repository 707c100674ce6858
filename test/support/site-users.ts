/** Users of a site, each with a token. */
import { join } from "node:path";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import type { Site } from "./pipeline-site.ts";
import { runInProcess } from "./run-cli.ts";

/** Adds the users with their roles. Returns a function that runs a command as one of them. */
export async function addUsers(site: Site, users: Record<string, string[]>) {
  const tokens = new Map<string, string>();
  for (const [name, roles] of Object.entries(users)) {
    await site.api.post("/users", { name, roles });
    tokens.set(name, (await site.api.post<{ token: string }>("/tokens", { user: name })).token);
  }
  return async (user: string, line: string | string[]) => {
    const { address } = (await readApiAccess(site.folder))!;
    const environment = {
      TENURE_URL: address,
      TENURE_TOKEN: tokens.get(user)!,
      TENURE_HOME: join(site.folder, "absent"),
    };
    const { code, out, err } = await runInProcess(Array.isArray(line) ? line : line.split(" "), environment);
    return { code, text: out + err, json: () => JSON.parse(out || err) };
  };
}
