import type { PlanOptions } from "../../../../contract/workflows.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import {
  type HeaderNotes,
  earlyHeader,
  fitsEarlyFormat,
  headerNotes,
} from "../../../../plan/documents/early-format.ts";
import type { PlanHeader } from "../../../../plan/documents/plan-document.ts";
import { packageVersion } from "../../../../runtime/package-version.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";

/** The header in the format that the requesting CLI reads, and the notes that it then lacks. The workers fitted the sections. */
export async function fitHeader(
  store: GraphStore,
  { earlyFormat }: PlanOptions,
  header: PlanHeader,
): Promise<{ readonly header: PlanHeader; readonly notes?: HeaderNotes }> {
  if (earlyFormat === undefined) return { header };
  if (earlyFormat === "required") await refuseUnfit(store, header);
  // Even if a section does not fit: with --json, the CLI reads only the header.
  return fitsEarlyFormat(header) ? { header: earlyHeader(header), notes: headerNotes(header) } : { header };
}

async function refuseUnfit(store: GraphStore, header: PlanHeader): Promise<void> {
  if (!fitsEarlyFormat(header)) throw outdatedCli("the terms of this plan");
  for (const [device, digest] of Object.entries(header.sections)) {
    const section = await storedSection(store, digest);
    if (!fitsEarlyFormat(section)) throw outdatedCli(`the changes to ${device}`);
  }
}

function outdatedCli(part: string): RefusedError {
  const message = `this CLI is too old to show ${part}. No plan was made, and nothing was sent. Upgrade the CLI to ${packageVersion()}.`;
  return new RefusedError(message, []);
}
