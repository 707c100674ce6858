import type { RunningVersion } from "../../contract/api/running/views.ts";
import type { StoredVersion } from "./segment.ts";

export function versionView(stored: StoredVersion): RunningVersion {
  const { device, name, version, sequence, time, since, source, author, request, added, removed, missed } = stored;
  const { profile, model, release } = stored;
  const change = { time, since, source, author, request, added, removed, missed };
  return { device, name, version, cursor: String(sequence), ...change, profile, model, release };
}
