/** A plan is stale if this release and the device's present profile need other commands than it lists. */
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import { plannedCommands } from "../../../../plan/cli/planned-commands.ts";
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";
import type { CacheKind } from "../../../base/caches.ts";
import { cliDevice } from "../../../inventory/dialects/present-modules.ts";
import { presentSection } from "../../../inventory/dialects/present-section.ts";
import { loadSectionBase } from "../../../inventory/transactions/section-base.ts";
import type { PendingChange } from "../pending-change.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import type { GoalContext } from "./changed-goals.ts";

const CHANGED: CacheKind<readonly Reason[]> = { name: "changed-commands", bytes: () => 500 };

export async function commandStaleness(
  context: GoalContext,
  { plan, body }: PendingChange,
): Promise<readonly Reason[]> {
  const { store, caches } = context;
  if (plan === undefined || plan.record.direction === "export" || plan.record.direction === "accept") return [];
  const { sections } = await planContents(store, plan.record);
  // A body that is still to be committed changes all devices.
  for (const entry of body === undefined ? entriesFor(sections, plan.devices) : sections) {
    if (entry.operations === 0 || (await cliDevice(context, entry.device)) === undefined) continue;
    const section = await presentSection(context, entry);
    if (section === entry.section && (await isOfThisProcess(context, plan.record.plan))) continue;
    const reasons = await caches.load(CHANGED, section, () => changedCommands(context, section));
    if (reasons.length > 0) return reasons;
  }
  return [];
}

/** Then this release derived its commands, and deriving them again would only cost time. */
async function isOfThisProcess({ store }: GoalContext, plan: string): Promise<boolean> {
  return ((await store.plan(plan))?.record ?? 0) > store.opening.records;
}

async function changedCommands({ store, read, schemaOf }: GoalContext, digest: string): Promise<readonly Reason[]> {
  const section = await storedSection(store, digest);
  const { name, cli } = section;
  const { planned, expected } = await loadSectionBase(read, await schemaOf(section.moduleSet), section);
  const derived = plannedCommands(planned, expected, { written: cli?.written, writesSetup: true });
  const stale = (how: string): readonly Reason[] => [
    deviceReason("commands-changed", name, `the commands for ${name} changed with its profile or with Tenure: ${how}`),
  ];
  if (derived.kind === "error") return stale(derived.diagnostics[0]?.message ?? "");
  const listed = cli?.commands ?? [];
  const needed = derived.value?.commands ?? [];
  const at = [...listed, undefined].findIndex((line, index) => line !== needed[index]);
  return at < 0 ? [] : stale(`line ${String(at + 1)} is now ${quoted(needed[at])}, and was ${quoted(listed[at])}`);
}

function quoted(line: string | undefined): string {
  return line === undefined ? "absent" : JSON.stringify(line.trim());
}
