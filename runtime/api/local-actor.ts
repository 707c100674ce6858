import { userInfo } from "node:os";

/** The name under which commands act while no users are configured. */
export function localActor(environment: Readonly<Record<string, string | undefined>>): string {
  const named = environment["TENURE_ACTOR"]?.trim() ?? "";
  if (named !== "") return named;
  try {
    return userInfo().username;
  } catch {
    // Containers often run under a user id that has no name.
    return `uid ${String(process.getuid?.() ?? "unknown")}`;
  }
}
