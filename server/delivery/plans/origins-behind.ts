/** The origins whose files will not state desired state once a plan is applied. */
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import type { CacheContext } from "../../base/caches.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { planContents, revisionBody } from "../../base/stored/stored-plan.ts";
import { plannedPut } from "../changes/newer-puts/last-files.ts";
import { putOrigins } from "../commits/put-origins.ts";

/** Undefined if there are none. A put of a directory or of a commit comes from the files. */
export async function originsLeftBehind(context: CacheContext, plan: PlanRecord): Promise<string[] | undefined> {
  const { store } = context;
  const origins = await putOrigins(store);
  if (origins.length === 0 || plan.body === undefined || plan.step !== undefined) return undefined;
  const put = await plannedPut(store, plan);
  if (put !== undefined && (put.isRefresh || (put.directories ?? put.commit) !== undefined)) return undefined;
  const { submission } = await planContents(store, plan);
  if (submission?.kind === "decommission") return undefined;
  const subject = await planSubject(context, plan);
  const names = new Set(subject.services);
  const isOfServices = submission?.kind === "put" || submission?.kind === "remove";
  const devices = new Set(isOfServices ? [] : subject.devices);
  const ids = new Set((await store.devices()).flatMap(({ id, name }) => (devices.has(name) ? id : [])));
  const isConcerned = ({ name, targets }: ServiceState): boolean =>
    names.has(name) || targets.some((id) => ids.has(id));
  const stored = await store.services();
  const concerned = stored.filter(isConcerned).map(({ details }) => details?.origin);
  const known = new Set(stored.map(({ name }) => name));
  const addsService = put?.isEdit === true && subject.services.some((name) => !known.has(name));
  const directories = [...new Set(concerned), ...(addsService ? await addedOrigins(store, plan.body) : [])];
  const behind = origins.filter((origin) => directories.some((each) => isSubmitted({ directories: [origin] }, each)));
  return behind.length === 0 ? undefined : behind;
}

async function addedOrigins(store: GraphStore, body: string): Promise<readonly (string | undefined)[]> {
  const { services = [] } = (await revisionBody(store, body)) ?? {};
  return services.flatMap((each) => (each.kind === "put" && each.details?.unfiled ? each.details.origin : []));
}
