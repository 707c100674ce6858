/** A `config.yaml` is stored data, so a setting that a release has removed must not stop the server. */
import type { Document } from "yaml";

const REMOVED: Readonly<Record<string, string>> = {
  "api.earlierCli": "each CLI must have the server's release",
};

/** Deletes the removed settings from the document, and returns a warning for each. */
export function dropRemovedSettings(document: Document): readonly string[] {
  const warnings: string[] = [];
  for (const [name, reason] of Object.entries(REMOVED)) {
    const path = name.split(".");
    if (!document.hasIn(path)) continue;
    document.deleteIn(path);
    warnings.push(`config.yaml: the setting ${name} was removed and has no effect; ${reason}. Delete it from the file`);
  }
  return warnings;
}
