/** A validation rule for errors with a misspelt path would let every change pass. */
import { formatInstancePath } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { VALIDATION_RULES } from "../../model/validation/finding.ts";
import type { PolicyRule } from "../../model/validation/policy.ts";
import { type ProfilePath, readProfilePath } from "../../plan/device/profile/profile-path.ts";
import type { Reason } from "../../plan/review/reason.ts";
import { refusedBecause } from "../refused-error.ts";
import type { ServerContext } from "../server-context.ts";

type Context = Pick<ServerContext, "store" | "schemaOf" | "validationPolicy">;
type Devices = readonly { readonly device: string }[];

interface RulePath {
  readonly field: "paths" | "schemaPaths";
  readonly path: string;
}

const REMEDY = "correct the validation policy and restart the server";

export async function refuseUnusableRules(context: Context, devices: Devices): Promise<void> {
  const reasons = await unusableRules(context, devices);
  if (reasons.length > 0) throw refusedBecause(reasons);
}

/** The first path that names a module of one of these devices, but a node that no device has. */
export async function unusableRules(context: Context, devices: Devices): Promise<readonly Reason[]> {
  const { store, schemaOf, validationPolicy: policy } = context;
  const paths = policy?.rules.filter(refusesChanges).flatMap(pathsOf) ?? [];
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
      const message = `${record.name}: validation policy ${policy.name} cannot use ${JSON.stringify(each.path)} in ${each.field}: ${read.reason}; ${REMEDY}`;
      return [{ code: "policy-unusable", subject: { kind: "device", name: record.name }, message, remedy: REMEDY }];
    }
  }
  return [];
}

/** A rule for the codes of readers, such as `unknown-node`, may rightly name a node that no module has. */
function refusesChanges({ severity, codes }: PolicyRule): boolean {
  return severity === "error" && (codes?.some((code) => code in VALIDATION_RULES) ?? true);
}

function pathsOf(rule: PolicyRule): readonly RulePath[] {
  const fields = ["paths", "schemaPaths"] as const;
  return fields.flatMap((field) => (rule[field] ?? []).map((path) => ({ field, path })));
}

/** One policy serves all devices, and a node may exist in only some releases of its module. */
async function fitsAnyDevice({ store, schemaOf }: Context, path: RulePath): Promise<boolean> {
  const devices = await store.devices();
  for (const moduleSet of new Set(devices.flatMap((each) => each.moduleSet ?? [])))
    if (readRulePath(await schemaOf(moduleSet), path).kind === "found") return true;
  return false;
}

/** `paths` are compared with findings as text, so they need the same keys and spelling. */
function readRulePath(schema: Schema, { field, path }: RulePath): ProfilePath {
  const read = readProfilePath(schema, path);
  if (read.kind !== "found" || field === "schemaPaths") return read;
  let { node } = read;
  for (const segment of [...read.pattern].reverse()) {
    const isWholeList = node === read.node && segment.kind === "node";
    const needed = node?.kind === "list" && !isWholeList ? node.keys.map(({ name }) => name) : [];
    const given = segment.kind === "entry" ? segment.keys.map(({ name }) => name) : [];
    if (needed.join() !== given.join())
      return { kind: "invalid", reason: `give the keys of ${segment.name} (${needed.join(", ")}), or use schemaPaths` };
    node = node?.parent;
  }
  const canonical = formatInstancePath(read.pattern);
  return canonical === path ? read : { kind: "invalid", reason: `write it as ${canonical}` };
}
