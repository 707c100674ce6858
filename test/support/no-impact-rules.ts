/** Impact rules under which every operation is ordinary. */
import type { ImpactRules } from "../../plan/impact.ts";

export const noImpactRules: ImpactRules = { managementPaths: [], sessionReset: new Set(), wholeDevice: new Set() };
