/** The impact classes of a plan on one device. */
import { treeFromItems } from "../../../codec/items.ts";
import { compareGoal } from "../../../plan/device/compare-device.ts";
import { classifyOperations } from "../../../plan/impact.ts";
import { POLICY_CLASSES, type PolicyClass } from "../../../plan/operation.ts";
import { effectMessages } from "../../../services/resources/read-change.ts";
import { itemsAfter } from "../../validation-policy.ts";
import { sectionFacts } from "../plan-document.ts";
import type { DeviceInScope, ScopeContext } from "../plan-scope.ts";

/** Of a device that was not read, they come from the change of its desired configuration. */
export async function deviceImpact(
  context: ScopeContext,
  { device, section, writes, isDecommissioned }: DeviceInScope,
): Promise<readonly PolicyClass[]> {
  const { store } = context;
  if (isDecommissioned) return ["whole-device", "delete"];
  if (section !== undefined) {
    const { impact } = await sectionFacts(store, section);
    return POLICY_CLASSES.filter((each) => each in impact);
  }
  if (writes === undefined) return [];
  const [record, desired] = [await store.device(device), await store.desiredDevice(device)];
  if (record === undefined || desired === undefined) return POLICY_CLASSES;
  const [schema, profile] = [await context.schemaOf(desired.moduleSet), context.profileOf?.(record)];
  const before = treeFromItems(schema, itemsAfter(desired, undefined));
  const after = treeFromItems(schema, itemsAfter(desired, writes));
  if (before.kind === "error" || after.kind === "error") return POLICY_CLASSES;
  const { operations } = compareGoal(after.value, before.value, { defaultsMode: "explicit", towards: "desired-state" });
  if (operations.length === 0) return [];
  const { sessionReset, wholeDevice } = profile?.quirks ?? {};
  const rules = { managementPaths: [], sessionReset: new Set(sessionReset), wholeDevice: new Set(wholeDevice) };
  const classes = new Set<PolicyClass>(classifyOperations(operations, rules).map(({ impact }) => impact));
  if (effectMessages(profile, before.value, after.value).length > 0) classes.add("disruptive");
  // Only a session shows the address and the user of management access, so any change may touch it.
  return [...classes, "management-path"];
}
