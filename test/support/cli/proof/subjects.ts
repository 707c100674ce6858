/** The subjects of the FRR profile. */
import type { Subject } from "./subject.ts";
import { BGP_SUBJECTS } from "./subjects/bgp.ts";
import { POLICY_SUBJECTS } from "./subjects/policy.ts";

export const SUBJECTS: readonly Subject[] = [...POLICY_SUBJECTS, ...BGP_SUBJECTS];
