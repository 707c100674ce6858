import type { AdmissionActivities } from "../../../contract/activities/admission.ts";

/** The answers of a server without users. */
export const admitAll: AdmissionActivities = {
  admitStart: () => Promise.resolve({ kind: "admitted" }),
  admitDecision: () => Promise.resolve({ kind: "admitted" }),
};
