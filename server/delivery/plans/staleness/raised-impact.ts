/** A plan is stale if the device's present profile gives an operation a stronger impact class than its reviewers saw. */
import { isIP } from "node:net";
import { isDeepStrictEqual } from "node:util";
import { digestOf } from "../../../../graph/canonical-json.ts";
import { readKnowledge } from "../../../../graph/documents/device-knowledge.ts";
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import { type InstancePath, formatInstancePath, isAtOrBelow, localName, schemaPathOf } from "../../../../model/path.ts";
import { inferredRisk } from "../../../../plan/cli/access/inferred-risk.ts";
import type { DeviceProfile } from "../../../../plan/device/device-profile.ts";
import type { PlanSection } from "../../../../plan/documents/plan-document.ts";
import { classifyOperations } from "../../../../plan/impact.ts";
import { addedManagementPaths } from "../../../../plan/management-path.ts";
import { IMPACT_CLASSES } from "../../../../plan/operation.ts";
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";
import { managementHints, profileManagementPaths, referredRoots } from "../../../../plan/section/management-access.ts";
import { filterChanges } from "../../../../services/filters/filter-changes.ts";
import type { CacheKind } from "../../../base/caches.ts";
import { loadSectionBase } from "../../../inventory/transactions/section-base.ts";
import type { PendingChange } from "../pending-change.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";
import type { GoalContext } from "./changed-goals.ts";

const RAISED: CacheKind<readonly Reason[]> = { name: "raised-impact", bytes: () => 500 };

export async function impactStaleness(context: GoalContext, { plan, body }: PendingChange): Promise<readonly Reason[]> {
  const { store, caches } = context;
  if (plan === undefined || plan.record.direction === "export") return [];
  const { sections } = await planContents(store, plan.record);
  // A body that is still to be committed changes all devices.
  for (const entry of body === undefined ? entriesFor(sections, plan.devices) : sections) {
    if (entry.operations === 0) continue;
    const device = await store.device(entry.device);
    if (device === undefined) continue;
    const profile = context.profileOf(device);
    const address = isIP(device.host) === 0 ? undefined : device.host;
    const key = `${entry.section} ${device.host} ${settingsDigest(profile)}`;
    const reasons = await caches.load(RAISED, key, () => raisedImpact(context, entry.section, profile, address));
    if (reasons.length > 0) return reasons;
  }
  return [];
}

/** Releases up to 0.12 marked fewer nodes. Their profiles lack `routingInstances`, so their plans never have the present digest. */
function settingsDigest({ managementPaths, routingInstances, userLeafs, quirks, roles }: DeviceProfile): string {
  const references = quirks.softReferences.map(({ from, to }) => [from, to]);
  return digestOf(
    JSON.stringify([
      managementPaths,
      routingInstances,
      userLeafs,
      references,
      quirks.sessionReset,
      quirks.wholeDevice,
      roles,
    ]),
  );
}

async function raisedImpact(
  { store, read, schemaOf }: GoalContext,
  digest: string,
  profile: DeviceProfile,
  address: string | undefined,
): Promise<readonly Reason[]> {
  const section = await storedSection(store, digest);
  // Most plans pass one of two cheap tests, so that no whole configuration is loaded.
  const earlier = await readKnowledge(read, section.profile);
  if (settingsDigest(earlier.profile) === settingsDigest(profile)) return [];
  const schema = await schemaOf(section.moduleSet);
  const { managementPaths, quirks } = profile;
  const earlierHints = managementHints(earlier.profile);
  const hints = managementHints(profile);
  const named = [...managementPaths, ...referredRoots(profile, schema), ...quirks.sessionReset, ...quirks.wholeDevice];
  const hasSameRules =
    isDeepStrictEqual(earlierHints, hints) && isDeepStrictEqual(earlier.profile.roles, profile.roles);
  if (hasSameRules && !isNearAny(section, named)) return [];

  const { operations, planned, expected } = await loadSectionBase(read, schema, section);
  const added = [planned, expected].flatMap((tree) => addedManagementPaths(tree, address, earlierHints, hints));
  const guardedBy = (each: DeviceProfile): readonly InstancePath[] =>
    inferredRisk(each, { address, user: "" }, planned, expected).changed;
  const guarded = new Set(guardedBy(earlier.profile).map((path) => formatInstancePath(path)));
  const byRoles = guardedBy(profile).filter((path) => !guarded.has(formatInstancePath(path)));
  const classified = classifyOperations(operations, {
    managementPaths: [...profileManagementPaths(profile, planned, expected), ...added, ...byRoles],
    newPeers: filterChanges(profile, planned, expected).newPeers,
    sessionReset: new Set(quirks.sessionReset),
    wholeDevice: new Set(quirks.wholeDevice),
  });
  const raised = classified.find(({ impact }, index) => {
    const reviewed = operations[index]?.impact ?? "ordinary";
    return IMPACT_CLASSES.indexOf(impact) < IMPACT_CLASSES.indexOf(reviewed);
  });
  if (raised === undefined) return [];
  const message = `the profile of ${section.name} may now give the impact class ${raised.impact} to the change at ${formatInstancePath(raised.path)}`;
  return [deviceReason("impact-changed", section.name, message)];
}

/** Is a path at, above or below an operation whose class can still rise? Keys and modules are not compared. */
function isNearAny({ operations }: PlanSection, paths: readonly string[]): boolean {
  const unmarked = operations.filter(({ impact }) => impact !== "management-path");
  const nodes = unmarked.flatMap((operation) => [operation, ...(operation.implied ?? [])]);
  const changed = [...new Set(nodes.map(({ path }) => schemaPathOf(path)))].map(withoutModules);
  return paths.some((path) => {
    const named = withoutModules(schemaPathOf(path));
    return changed.some((each) => isAtOrBelow(each, named) || isAtOrBelow(named, each));
  });
}

function withoutModules(schemaPath: string): string {
  return schemaPath.split("/").map(localName).join("/");
}
