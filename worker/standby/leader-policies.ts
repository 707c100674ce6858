import type { Alert } from "../../contract/api/system/views.ts";
import type { GraphStore } from "../../graph/store.ts";
import { AcceptedPolicies } from "../../server/inventory/policies/accepted-policies.ts";
import { type PolicyDigests, differingSettings } from "../../server/inventory/policies/policy-digests.ts";
import type { RoleContext } from "../roles/role-context.ts";
import type { Term } from "./become-leader.ts";
import { policiesDiffer } from "./role-metrics.ts";
import { serverId } from "./server-id.ts";

/** Opens the accepted policies, and reports every server that has others. */
export async function leaderPolicies(
  { dataFolder, monitor, logger }: RoleContext,
  store: GraphStore,
  digests: PolicyDigests,
  term: Term | undefined,
): Promise<AcceptedPolicies> {
  const server = term && (await serverId(dataFolder));
  const policies = await AcceptedPolicies.open(store, { digests, server });
  if (term === undefined) return policies;
  const alert = policies.alert();
  if (alert !== undefined) logger.error({ remedy: alert.remedy }, alert.message);
  policiesDiffer(monitor.metrics, () => policies.differing().length > 0);
  monitor.alerts.add(() => [policies.alert() ?? []].flat());
  monitor.alerts.add(async (): Promise<readonly Alert[]> => {
    const details = ((await term.standbys?.list()) ?? []).flatMap((standby) => {
      const settings = standby.server === server ? [] : differingSettings(standby.policies, policies.digests);
      return settings.length === 0 ? [] : `${standby.holder}: ${settings.join(", ")}`;
    });
    if (details.length === 0) return [];
    return [
      {
        code: "standby-policies-differ",
        severity: "warning",
        message:
          "a standby's settings differ from the accepted ones. They are not in effect, and as the leader it would refuse changes",
        details,
        remedy: "give every server the same files, and restart those that have not loaded them",
      },
    ];
  });
  return policies;
}
