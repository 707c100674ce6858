/** The desired configuration in the form in which the server can compare it with a stored observation. */
import type { ObservationDocument } from "../../contract/documents.ts";
import { readScopeReport } from "./import/device-scope.ts";
import type { DataTree } from "../../model/tree.ts";
import { DesiredScope } from "../../plan/device/scope/desired-scope.ts";
import { type DeviceProfile, isSecretLeaf } from "../../plan/device/device-profile.ts";
import { withoutImportedState } from "../../plan/device/imported-state.ts";
import { fingerprintTree } from "../secrets/encrypt-tree.ts";
import type { ServerContext } from "../server-context.ts";

/** Secrets become fingerprints and unmanaged nodes are left out, except deactivated ones, which are a difference. */
export async function comparableGoal(
  context: ServerContext,
  { device, scopeReport }: ObservationDocument,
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
    : fingerprintTree(managed, { device, box, isSecret: (node) => isSecretLeaf(profile, node) });
}
