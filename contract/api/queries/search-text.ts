/** The wording that the CLI and the console share. */
import { counted } from "../../../plan/text/value-text.ts";
import type { SearchResult } from "./views.ts";

export function searchSummary({ total, totalParameters, answered, devices, revision }: SearchResult): string {
  const found = [
    ...(total > 0 ? [counted(total, "node")] : []),
    ...(totalParameters > 0 ? [counted(totalParameters, "service parameter")] : []),
  ];
  const searched = `${answered === devices ? "" : `${String(answered)} of `}${counted(devices, "device")}`;
  return `${found.length === 0 ? "No matches" : `Found ${found.join(" and ")}`}; searched ${searched} at revision ${String(revision)}`;
}

export function matchRemark(match: SearchResult["rows"][number]["match"]): string {
  return match === "covers" ? " (contains it)" : "";
}
