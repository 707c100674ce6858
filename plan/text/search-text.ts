/** The wording that the CLI and the console share. */
import { counted } from "./value-text.ts";

type SearchCounts = Readonly<Record<"total" | "totalParameters" | "answered" | "devices" | "revision", number>>;

export function searchSummary({ total, totalParameters, answered, devices, revision }: SearchCounts): string {
  const found = [
    ...(total > 0 ? [counted(total, "node")] : []),
    ...(totalParameters > 0 ? [counted(totalParameters, "service parameter")] : []),
  ];
  const searched = `${answered === devices ? "" : `${String(answered)} of `}${counted(devices, "device")}`;
  return `${found.length === 0 ? "No matches" : `Found ${found.join(" and ")}`}; searched ${searched} at revision ${String(revision)}`;
}

export function matchRemark(match: string): string {
  return match === "covers" ? " (contains it)" : "";
}
