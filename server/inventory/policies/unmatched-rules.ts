/** A misspelt name or label makes an approval rule apply to nothing. The device may also be added later, so this only warns. */
import type { Alert } from "../../../contract/api/system/views.ts";
import { type SelectableDevice, selects, namesIn } from "../../../model/device-selector.ts";
import type { ApprovalPolicy } from "../../../plan/approval/approval-policy.ts";

export function unmatchedRuleAlerts(
  { name, rules }: ApprovalPolicy,
  inventory: readonly SelectableDevice[],
): readonly Alert[] {
  const details = rules.flatMap(({ devices = [], direction }, index) => {
    // Hosts are not in the inventory.
    if (direction?.includes("export") === true) return [];
    const unmatched = devices.flatMap(namesIn).filter((each) => !inventory.some((device) => selects(each, device)));
    return unmatched.map((each) => `rule ${String(index + 1)}: ${each}`);
  });
  if (details.length === 0 || inventory.length === 0) return [];
  return [
    {
      code: "approval-rule-unmatched",
      severity: "warning",
      message: `approval policy ${name} has names or selectors that match no device, so they protect nothing`,
      details,
      remedy: "label the devices, or correct the file of approval.policy and run: tenure admin policy reload",
    },
  ];
}
