/** The report of `device probe`. Once the login has worked, a failure is part of the report. */
import type { ProbeReport } from "../../../contract/api/devices/views.ts";
import { formatAddress } from "../../../contract/device-reference.ts";
import { type ScopeReport, scopeReport } from "../../../plan/device/scope/scope-report.ts";
import { capabilityMissing } from "../../../providers/capability.ts";
import { isProviderError } from "../../../providers/error.ts";
import { canReadConfig } from "../../../providers/read.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { toApplicationFailure } from "../../to-application-failure.ts";
import { discoveryReport, foundCommitClass } from "./discovery-report.ts";
import type { IdentifiedDevice } from "./identify-device.ts";
import type { ModuleSet } from "./module-sets.ts";

export async function probeReport(
  identified: IdentifiedDevice,
  discover: () => Promise<ModuleSet>,
): Promise<ProbeReport> {
  const { device, connection, profile, announced } = identified;
  let set: ModuleSet | undefined;
  let scope: ScopeReport | undefined;
  let problem: string | undefined;
  try {
    set = await discover();
    if (!canReadConfig(connection)) throw capabilityMissing(connection, "readConfig");
    scope = scopeReport(await connection.readConfig(set.schema), profile);
  } catch (error) {
    if (!isProviderError(error) && !(error instanceof RefusedError)) throw error;
    problem = toApplicationFailure(error).message;
  }
  return {
    address: formatAddress(device),
    provider: device.provider,
    hostKey: device.hostKey,
    ssh: device.ssh,
    tls: device.tls,
    profile: { name: profile.name, chosen: device.profile === undefined ? "announced" : "named", for: announced },
    commitClass: foundCommitClass(identified),
    discovery: discoveryReport(identified, set),
    capabilities: connection.announcement,
    modules: (set?.modules ?? []).map(({ name, revision, role, features, source }) => ({
      name,
      revision,
      role,
      features,
      source,
    })),
    scope,
    problem,
  };
}
