/**
 * Why a procedure that has not started is known to be stale. No device is contacted: its precheck finds the rest.
 * A step's basis counts only where no earlier step writes, since the rest of it is the result of those steps.
 */
import type { ProcedureTerms } from "../../../plan/documents/procedure-terms.ts";
import { isWithin, pathsAndAncestors } from "../../../model/path.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { changeSteps } from "../../../plan/procedure/steps.ts";
import type { RevisionBasis, RevisionBody } from "../../../services/desired-state.ts";
import { basisReasons } from "../../../services/ownership/basis.ts";
import { presentBody } from "../../inventory/dialects/present-body.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { storedHeader } from "../../base/stored/stored-procedure.ts";

/** What the earlier steps write. */
interface Written {
  /** By device id. */
  readonly paths: Map<string, readonly string[]>;
  readonly services: Set<string>;
  readonly definitions: Set<string>;
}

/** Those of the first step that has any. */
export async function changedSteps(context: ServerContext, terms: ProcedureTerms): Promise<readonly Reason[]> {
  const { store } = context;
  const written: Written = { paths: new Map(), services: new Set(), definitions: new Set() };
  for (const step of changeSteps(terms)) {
    const { revisionBody } = await storedHeader(store, step.plan);
    if (revisionBody === undefined) continue;
    const body = await presentBody(context, revisionBody);
    const basis = unwrittenPart(body.basis, written);
    const part = {
      devices: basis.devices.map(({ device }) => device),
      services: basis.services.map(({ name }) => name),
    };
    const reasons = basisReasons(await store.desiredState(part), basis);
    if (reasons.length > 0) return reasons;
    addWrites(written, body);
  }
  return [];
}

function unwrittenPart({ devices, services, definitions }: RevisionBasis, written: Written): RevisionBasis {
  return {
    devices: devices.map((basis) => {
      const paths = written.paths.get(basis.device);
      if (paths === undefined) return basis;
      const roots = new Set(paths);
      const above = pathsAndAncestors(paths);
      const isUnwritten = ({ path }: { readonly path: string }): boolean => !isWithin(path, roots) && !above.has(path);
      const { device, moduleSet, touched, stands } = basis;
      return { device, moduleSet, touched: touched.filter(isUnwritten), stands: stands?.filter(isUnwritten) };
    }),
    services: services.filter(({ name }) => !written.services.has(name)),
    definitions: definitions.filter(({ name }) => !written.definitions.has(name)),
  };
}

function addWrites({ paths, services, definitions }: Written, body: RevisionBody): void {
  for (const { device, put, remove, putLinks, removeLinks } of body.devices) {
    const nodes = [...put.map(({ item }) => item), ...putLinks, ...removeLinks];
    paths.set(device, [...(paths.get(device) ?? []), ...remove, ...nodes.map(({ path }) => path)]);
  }
  for (const { name } of body.services) services.add(name);
  for (const { service } of body.statuses) services.add(service);
  for (const name of [...body.definitions.map((each) => each.name), ...(body.removedDefinitions ?? [])])
    definitions.add(name);
}
