/** The wording that the CLI and the console share. */
import { counted } from "./value-text.ts";

interface SearchCounts
  extends Readonly<Record<"total" | "totalParameters" | "answered" | "devices" | "revision", number>> {
  readonly notes: readonly { readonly device: string; readonly reason: string }[];
}

export function searchSummary({ total, totalParameters, answered, devices, revision, notes }: SearchCounts): string {
  const gaps = notes.filter(({ reason }) => reason === "unmanaged" || reason === "not-evaluated");
  const inPart = gaps.length === 0 ? "" : `, ${String(new Set(gaps.map(({ device }) => device)).size)} only in part`;
  const found = [
    ...(total > 0 ? [counted(total, "node")] : []),
    ...(totalParameters > 0 ? [counted(totalParameters, "service parameter")] : []),
  ];
  const searched = `${answered === devices ? "" : `${String(answered)} of `}${counted(devices, "device")}`;
  return `${found.length === 0 ? "No matching value or key" : `Found ${found.join(" and ")}`}; searched ${searched} at revision ${String(revision)}${inPart}`;
}

export function matchRemark(match: string): string {
  return match === "covers" ? " (contains it)" : "";
}
