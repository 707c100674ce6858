import type { RevisionBody } from "../../../services/desired-state.ts";

export const emptyBody: RevisionBody = {
  format: "tenure-revision/1",
  devices: [],
  services: [],
  definitions: [],
  statuses: [],
  evidence: [],
  basis: { devices: [], services: [], definitions: [] },
};
