/** The subjects of the FRR profile. */
import type { Subject } from "./subject.ts";
import { BGP_SUBJECTS } from "./subjects/bgp.ts";
import { DISTANCE_VECTOR_SUBJECTS } from "./subjects/distance-vector.ts";
import { LINK_STATE_SUBJECTS } from "./subjects/link-state.ts";
import { MULTICAST_SUBJECTS } from "./subjects/multicast.ts";
import { POLICY_SUBJECTS } from "./subjects/policy.ts";
import { ZEBRA_SUBJECTS } from "./subjects/zebra.ts";

export const SUBJECTS: readonly Subject[] = [
  ...POLICY_SUBJECTS,
  ...BGP_SUBJECTS,
  ...ZEBRA_SUBJECTS,
  ...LINK_STATE_SUBJECTS,
  ...MULTICAST_SUBJECTS,
  ...DISTANCE_VECTOR_SUBJECTS,
];
