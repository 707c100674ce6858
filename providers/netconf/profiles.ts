/** The default NETCONF profile. Vendor profiles are files in `profiles/`. */
import { standardProfile } from "../../plan/device/profile/standard-profile.ts";

export const netconfProfiles = [standardProfile("netconf")] as const;
