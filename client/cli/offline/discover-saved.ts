/** `tenure discover --from`: discovery on saved configurations, as if they had just been imported. */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { withExemptions } from "../../../model/validation/policy.ts";
import { isReadOnlyCli } from "../../../plan/cli/read-only.ts";
import type { Bridge } from "../../../resources/family.ts";
import { bridgesOf, commonIds, needsId } from "../../../services/discovery/bridge-ids.ts";
import { type DiscoveryOptions, discoverDevice, knownKinds } from "../../../services/discovery/discover-device.ts";
import type { Skipped } from "../../../services/discovery/findings.ts";
import type { DeviceFindings } from "../../../services/discovery/merge-findings.ts";
import type { DiscoveryTarget } from "../../../services/discovery/trials.ts";
import { usageError } from "../../cli-error.ts";
import type { Session } from "../session.ts";
import { importedItems } from "./compile-offline.ts";
import { offlineSecrets, secretConcealer } from "./marked-secrets.ts";
import { type SavedDevice, type SavedOptions, readSavedDevices, reportUnread } from "./saved-devices.ts";

interface SavedSearch {
  readonly findings: readonly DeviceFindings[];
  readonly warnings: readonly Diagnostic[];
}

interface Searched {
  readonly target: DiscoveryTarget;
  readonly unmanaged: SavedDevice["tree"]["unmanaged"];
}

export async function discoverSaved(
  session: Session,
  options: SavedOptions,
  kindList: string | undefined,
): Promise<SavedSearch> {
  const kinds = knownKinds(kindList, usageError);
  const all: DeviceFindings[] = [];
  const warnings: (readonly Diagnostic[])[] = [];
  const bridges: (readonly Bridge[])[] = [];
  // A bridge may get its VLAN ID from a later file.
  const postponed = new Map<number, Searched>();
  for await (const saved of readSavedDevices(session, options)) {
    // Unmanaged nodes are listed as skipped.
    warnings.push(reportUnread(session, { ...saved, tree: { ...saved.tree, unmanaged: [] } }));
    const device = { target: targetOf(saved), unmanaged: saved.tree.unmanaged };
    const own = bridgesOf(device.target);
    const index = bridges.push(own) - 1;
    if (own.some(needsId)) postponed.set(index, device);
    else all[index] = await discoverOne(session, device, { kinds });
  }
  const ids = commonIds(bridges.flat());
  for (const [index, device] of postponed)
    all[index] = await discoverOne(session, device, { kinds, fleetBridges: () => Promise.resolve(ids) });
  return { findings: all, warnings: warnings.flat() };
}

function targetOf({ name, tree, profile }: SavedDevice): DiscoveryTarget {
  const { secrets: _, ...secretRules } = offlineSecrets(profile);
  const items = importedItems(secretConcealer([], profile)(tree));
  return {
    id: name,
    device: name,
    schema: tree.schema,
    desired: { device: name, name, moduleSet: "", items, links: [] },
    services: [],
    ...secretRules,
    readRules: profile,
    quirks: profile.quirks,
    isReadOnly: isReadOnlyCli(profile),
    policy: withExemptions(undefined, profile.quirks.exemptions),
    unmanaged: tree.unmanaged?.map(({ path }) => path),
  };
}

async function discoverOne(
  { terminal, progress }: Session,
  { target, unmanaged = [] }: Searched,
  options: Pick<DiscoveryOptions, "kinds" | "fleetBridges">,
): Promise<DeviceFindings> {
  const onStep = (step: string): void => {
    if (terminal.errIsTerminal) progress.show(`discovering: ${target.device}: ${step}`);
  };
  const findings = await discoverDevice(target, { ...options, onStep, breathe: () => Promise.resolve() });
  const unread = unmanaged.map(({ path, message }): Skipped => ({ kind: "", name: path, reason: "unread", message }));
  return { ...findings, device: target.device, skipped: [...findings.skipped, ...unread] };
}
