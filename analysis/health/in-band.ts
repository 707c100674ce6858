/** Whether Tenure's session with a device may depend on the links that a plan changes. */
import { ipv6Address } from "../../model/values/canonical-address.ts";
import type { Operation } from "../../plan/operation.ts";
import { isManagementPort } from "../links/cabled-ports.ts";
import { withoutLength } from "../links/find-links.ts";
import { readFacts } from "../links/read-facts.ts";
import type { PlannedChange } from "./plan-checks.ts";

/** `address` is the device's end of the session. One that no interface has is taken for that of a management port. */
export function isManagedInBand(
  { before, profile }: PlannedChange,
  operations: readonly Operation[],
  address: string | undefined,
): boolean {
  if (operations.some(({ impact }) => impact === "management-path")) return true;
  const own = managementAddress(profile, address);
  return readFacts(before, profile).ports.some(
    ({ name, addresses }) => !isManagementPort(name) && addresses.some((each) => withoutLength(each) === own),
  );
}

/** The provider option replaces the address that Tenure connects to, which differs behind NAT or a tunnel. */
export function managementAddress(
  profile: PlannedChange["profile"],
  connected: string | undefined,
): string | undefined {
  const stated = profile.options?.["managementAddress"];
  return typeof stated === "string" ? ipv6Address(stated) : connected;
}
