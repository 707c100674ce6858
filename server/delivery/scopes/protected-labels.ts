/** Labels that decide who may act on a device, who must approve, and which compliance rules and calendars apply. */
import { type Labels, type MetadataChange, changedMetadata } from "../../../model/device-metadata.ts";
import { type SelectableDevice, selectorLabels } from "../../../model/device-selector.ts";
import type { ScopedRole } from "../../../model/scoped-roles.ts";
import type { ApprovalPolicy } from "../../../plan/approval/approval-policy.ts";
import { policyLabelKeys } from "../../../plan/approval/policy-labels.ts";
import { appliesTo } from "../../../analysis/compliance/evaluate-rule.ts";
import { storedRules } from "../../intent/compliance/stored-rules.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import { type Caller, forbidden } from "../../base/identity/caller.ts";
import type { CacheContext } from "../../base/caches.ts";
import { calendarsInForce } from "../calendars/stored-calendars.ts";

export interface LabelRules extends CacheContext {
  readonly approvalPolicy: ApprovalPolicy | undefined;
  /** They count before anyone has signed in with them. */
  readonly oidcRoles: readonly ScopedRole[];
}

/** Error 403, before any device is changed. Setting a label to the value that it has is no change. */
export async function requireLabelRights(
  rules: LabelRules,
  { roles }: Caller,
  selection: string,
  change: MetadataChange,
): Promise<void> {
  if (roles.includes("admin")) return;
  const users = protectedLabels(rules);
  // Whoever may edit the rules may also move a device out of them.
  const compliance = roles.includes("operator") ? [] : await storedRules(rules);
  // Leaving a calendar releases held plans at once, without an exception or a review.
  const calendars = await calendarsInForce(rules.store);
  for (const device of await findDevices(rules.store, [selection])) {
    const after: SelectableDevice = { name: device.name, labels: changedMetadata(device, change).labels };
    for (const key of changedKeys(device.labels, after.labels)) {
      const user = users.get(key);
      if (user !== undefined)
        throw forbidden(`changing the label ${key} of ${device.name} needs the role admin, because ${user} uses it`);
    }
    const escaped = compliance.find(
      (rule) =>
        appliesTo(rule, device) &&
        (!appliesTo(rule, after) || rule.waivers.some((each) => !appliesTo(each, device) && appliesTo(each, after))),
    );
    if (escaped !== undefined)
      throw forbidden(
        `these labels would exempt ${device.name} from compliance rule ${escaped.name}, which needs the role operator without a selector`,
      );
    const left = calendars.find((calendar) => appliesTo(calendar, device) && !appliesTo(calendar, after));
    if (left !== undefined)
      throw forbidden(
        `these labels would take ${device.name} out of calendar ${left.name}, which needs the role admin`,
      );
  }
}

/** By key: a description of something that selects by the label. */
export function protectedLabels({ store, approvalPolicy, oidcRoles }: LabelRules): ReadonlyMap<string, string> {
  const scoped = [...store.users.table.users.flatMap(({ scopedRoles = [] }) => scopedRoles), ...oidcRoles];
  return new Map([
    ...scoped.flatMap(({ role, selector }) =>
      selectorLabels(selector).map((key) => [key, `the role ${role} on ${selector}`] as const),
    ),
    ...(approvalPolicy ? policyLabelKeys(approvalPolicy) : []).map((key) => [key, "the approval policy"] as const),
  ]);
}

/** The same for a sync. Otherwise whoever can edit the source could take a device out of a freeze. */
export async function labelsHeldInSync(rules: LabelRules): Promise<ReadonlyMap<string, string>> {
  const ofCalendars = (await calendarsInForce(rules.store)).flatMap(({ name, devices }) =>
    devices.flatMap(selectorLabels).map((key) => [key, `calendar ${name}`] as const),
  );
  return new Map([...ofCalendars, ...protectedLabels(rules)]);
}

function changedKeys(before: Labels = {}, after: Labels = {}): readonly string[] {
  const [old, next] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...old.keys(), ...next.keys()])].filter((key) => old.get(key) !== next.get(key));
}
