/** A validation rule for errors with a misspelt path would let every change pass. */
import { type RulePath, readRulePath, refusingPaths, unusablePathText } from "../../../plan/policy-paths.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import { refusedBecause } from "../../base/refused-error.ts";
import type { ServerContext } from "../server-context.ts";

type Context = Pick<ServerContext, "store" | "schemaOf" | "validationPolicy">;
type Devices = readonly { readonly device: string }[];

const REMEDY = "correct the validation policy and restart the server";

export async function refuseUnusableRules(context: Context, devices: Devices): Promise<void> {
  const reasons = await unusableRules(context, devices);
  if (reasons.length > 0) throw refusedBecause(reasons);
}

/** The first path that names a module of one of these devices, but a node that no device has. */
export async function unusableRules(context: Context, devices: Devices): Promise<readonly Reason[]> {
  const { store, schemaOf, validationPolicy: policy } = context;
  const paths = policy === undefined ? [] : refusingPaths(policy);
  if (policy === undefined || paths.length === 0) return [];
  const seen = new Set<string>();
  for (const { device } of devices) {
    const record = await store.device(device);
    if (record?.moduleSet === undefined || seen.has(record.moduleSet)) continue;
    seen.add(record.moduleSet);
    const schema = await schemaOf(record.moduleSet);
    for (const each of paths) {
      const read = readRulePath(schema, each);
      if (!("reason" in read) || (await fitsAnyDevice(context, each))) continue;
      const message = `${record.name}: ${unusablePathText(policy, each, read.reason)}; ${REMEDY}`;
      return [{ code: "policy-unusable", subject: { kind: "device", name: record.name }, message, remedy: REMEDY }];
    }
  }
  return [];
}

/** One policy serves all devices, and a node may exist in only some releases of its module. */
async function fitsAnyDevice({ store, schemaOf }: Context, path: RulePath): Promise<boolean> {
  const devices = await store.devices();
  for (const moduleSet of new Set(devices.flatMap((each) => each.moduleSet ?? [])))
    if (readRulePath(await schemaOf(moduleSet), path).kind === "found") return true;
  return false;
}
