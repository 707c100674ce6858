/** The desired configuration in the form in which the server can compare it with a stored observation. */
import type { ObservationDocument } from "../../../contract/documents.ts";
import { readScopeReport } from "./import/device-scope.ts";
import type { DataTree } from "../../../model/tree.ts";
import { DesiredScope } from "../../../plan/device/scope/desired-scope.ts";
import { type DeviceProfile, isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { withoutImportedState } from "../../../plan/device/imported-state.ts";
import { fingerprintTree } from "../secrets/encrypt-tree.ts";
import type { ServerContext } from "../server-context.ts";
import { loadTree } from "../../../graph/documents/content-trees.ts";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import { type DesiredComparison, compareDesired } from "../../../plan/device/compare-desired.ts";
import { readKnowledge } from "../../../graph/documents/device-knowledge.ts";
import { readMemory } from "./behaviour/stored-behaviour.ts";

/** The comparison of a drift check, on a stored read. Undefined if the modules differ. */
export async function compareStoredRead(
  context: ServerContext,
  observation: string,
  revision: number,
): Promise<DesiredComparison | undefined> {
  const { store, read } = context;
  const observed = await readObservation(read, observation);
  const desired = await store.desiredDevice(observed.device, { revision });
  if (desired?.moduleSet !== observed.moduleSet || observed.knowledge === undefined) return undefined;
  const schema = await context.schemaOf(observed.moduleSet);
  const { profile } = await readKnowledge(read, observed.knowledge);
  const stored = await context.goals.tree(desired);
  const running = await loadTree(read, schema, observed.content, stored);
  const goal = await comparableGoal(context, observed, profile, { goal: stored, running });
  return compareDesired(goal, running, {
    defaultsMode: observed.basicMode,
    device: { quirks: profile.quirks, memory: await readMemory(store, observed.device) },
    policy: context.validationPolicy,
  });
}

/** Secrets become fingerprints and unmanaged nodes are left out, except deactivated ones, which are a difference. */
export async function comparableGoal(
  context: ServerContext,
  { device, scopeReport }: Pick<ObservationDocument, "device" | "scopeReport">,
  profile: DeviceProfile,
  { goal, running }: { readonly goal: DataTree; readonly running: DataTree },
): Promise<DataTree> {
  const { unmanaged = [] } = (await readScopeReport(context.store, scopeReport)) ?? {};
  const readable = new DesiredScope(profile, unmanaged, [goal]).unread.prune(goal);
  const protocol = (await context.store.device(device))?.provider;
  const managed = withoutImportedState(readable, { protocol, stored: goal, running });
  const box = await context.openSecrets?.();
  return box === undefined
    ? managed
    : fingerprintTree(managed, { device, box, isSecret: (node, text) => isSecretLeaf(profile, node, text) });
}
