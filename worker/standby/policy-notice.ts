import type { Backend, Leader } from "../../graph/backend/backend.ts";
import { holderName } from "../../graph/backend/directory-backend.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { readAccepted } from "../../server/inventory/policies/accepted-policies.ts";
import { type PolicyDigests, differingSettings } from "../../server/inventory/policies/policy-digests.ts";
import type { RoleContext } from "../roles/role-context.ts";
import { policiesDiffer } from "./role-metrics.ts";
import { standbyId } from "./server-id.ts";

const EVERY_MS = 5_000;
const VALID_MS = 6 * EVERY_MS;

/** Returns a step for a standby's loop. It compares the policies with the accepted ones, and announces them to the leader. */
export function policyNotice(
  { dataFolder, logger, monitor }: RoleContext,
  policies: PolicyDigests,
): (backend: Backend, leader: Leader | undefined) => Promise<void> {
  let due = 0;
  let differing = "";
  policiesDiffer(monitor.metrics, () => differing !== "");
  return async ({ files, standbys }, leader) => {
    if (performance.now() < due) return;
    due = performance.now() + EVERY_MS;
    const accepted = await readAccepted(dataPaths(dataFolder), files, policies);
    const settings = differingSettings(policies, accepted?.digests ?? policies);
    if (settings.length > 0 && settings.join() !== differing)
      logger.warn(
        { settings },
        "this standby's policies differ from the accepted ones; as the leader it would refuse changes",
      );
    differing = settings.join();
    // A leader stores its id before it announces its address.
    const server = await standbyId(dataFolder, leader?.address === undefined ? undefined : accepted?.server);
    const notice = { server, holder: holderName(), policies };
    await standbys?.announce(notice, VALID_MS).catch((error: unknown) => {
      logger.warn({ reason: errorMessage(error) }, "cannot announce this standby to the leader");
    });
  };
}
