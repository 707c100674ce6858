/** A plan marks each service whose change comes from an earlier commit that was not applied. The mark is one of its fields. */
import type { PlannedInstance } from "../../documents/plan-document.ts";

export const INHERITED = "inherited from";
/** The plan's own commit changes the service again. */
export const PARTLY_INHERITED = "also changed by";

export function withoutMarks({ fields = [], ...instance }: PlannedInstance): PlannedInstance {
  const own = fields.filter(({ name }) => name !== INHERITED && name !== PARTLY_INHERITED);
  return own.length === 0 ? instance : { ...instance, fields: own };
}

/** The commit of each service that is inherited whole, in words. */
export function inheritedServices(instances: readonly PlannedInstance[] = []): ReadonlyMap<string, string> {
  const commits = new Map<string, string>();
  for (const { service, fields = [] } of instances) {
    const commit = fields.find(({ name }) => name === INHERITED)?.after;
    if (commit !== undefined) commits.set(service, commit);
  }
  return commits;
}
