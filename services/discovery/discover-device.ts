/** Finds the service documents that describe one device's desired configuration as it is. */
import { pathText } from "../../model/tree.ts";
import { managedRoots } from "../../plan/device/scope/managed-scope.ts";
import { FAMILIES, KINDS, familyOf } from "../../resources/families.ts";
import type { DeviceConfig } from "../../resources/read-resources.ts";
import { deviceVariables } from "../compile/expression.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import { SubmissionView } from "../resources/desired-view.ts";
import { definitionCandidates } from "./definition/definition-candidates.ts";
import type { Findings, Proved, Skipped, UnreadField } from "./findings.ts";
import { omittedNodes } from "./omitted-nodes.ts";
import { type Candidate, type DiscoveryTarget, type ProofOptions, prove } from "./prove.ts";
import { type ReadObjects, type ResourceSource, readObjects, resourceCandidate } from "./resource-candidates.ts";

export interface DiscoveryOptions extends ProofOptions {
  /** Default: all. With a definition, its instances are found instead. */
  readonly kinds?: readonly string[] | undefined;
}

const NO_FAMILY: Skipped = {
  kind: "",
  name: "",
  reason: "no-family",
  message: `the device's managed modules are of no model family (${FAMILIES.map(({ name }) => name).join(", ")})`,
};

interface Search {
  readonly candidates: readonly Candidate[];
  readonly skipped: readonly Skipped[];
  readonly unreadFields?: readonly UnreadField[];
  /** Those of all resources of the device. Absent for a definition, whose instances claim no whole objects. */
  readonly subtrees?: readonly string[];
}

/** The kinds of a comma-separated list, in which case does not matter. */
export function knownKinds(list: string | undefined, refusal: (message: string) => Error): string[] | undefined {
  return list?.split(",").map((given) => {
    const kind = [...KINDS.keys()].find((each) => each.toLowerCase() === given.toLowerCase());
    if (kind === undefined) throw refusal(`unknown kind ${given}; expected ${[...KINDS.keys()].join(", ")}`);
    return kind;
  });
}

export async function discoverDevice(target: DiscoveryTarget, options: DiscoveryOptions): Promise<Findings> {
  const { schema, desired, isSecret, device, metadata } = target;
  const { definition, breathe } = options;
  const config = { schema, desired: new SubmissionView(schema, desired) };
  const resources = resourceSource(target, config, options);
  const scope = { params: {}, device, variables: deviceVariables(metadata) };
  const {
    candidates,
    skipped,
    unreadFields = [],
    subtrees,
  }: Search = definition === undefined
    ? await resourceCandidates(resources, options)
    : await definitionCandidates(definition, { rules: { ...config, isSecret }, resources, scope, breathe });
  const proof = await prove(candidates, target, options);
  const stated = proof.proved.flatMap((each) => each.stated);
  const bySubtree = subtrees && omittedNodes({ schema, desired, isSecret, subtrees, stated });
  const proved = proof.proved.map(({ kind, name, head, body, nodes, stated: own }): Proved => {
    const omitted = [...new Set(nodes)].flatMap((root) => bySubtree?.get(root) ?? []);
    return { kind, name, head, body, nodes: own.length, ...(omitted.length > 0 && { omitted }) };
  });
  const findings = {
    proved,
    skipped: [...skipped, ...proof.skipped],
    ...(unreadFields.length > 0 && { unreadFields }),
  };
  return withoutFingerprints(findings, desired);
}

async function resourceCandidates(source: ResourceSource | undefined, options: DiscoveryOptions): Promise<Search> {
  if (source === undefined) return { candidates: [], skipped: [NO_FAMILY] };
  // Objects of the other kinds are read too, because they may lie within those that were asked for.
  const all: ReadObjects[] = [];
  const wanted: ReadObjects[] = [];
  for (const kind of KINDS.keys()) {
    await options.breathe();
    const read = readObjects(kind, source);
    all.push(read);
    if (options.kinds?.includes(kind) ?? true) wanted.push(read);
  }
  return {
    candidates: wanted.flatMap(({ objects }) => objects.map(resourceCandidate)),
    skipped: wanted.flatMap(({ skipped }) => skipped),
    unreadFields: wanted.flatMap(({ unreadFields }) => unreadFields),
    subtrees: all.flatMap(({ subtrees }) => subtrees),
  };
}

export function resourceSource(
  { schema, readRules, metadata }: Pick<DiscoveryTarget, "schema" | "readRules" | "metadata">,
  config: DeviceConfig,
  { providerConfigs }: Pick<DiscoveryOptions, "providerConfigs">,
): ResourceSource | undefined {
  const family = familyOf(readRules === undefined ? [...schema.roots.values()] : managedRoots(schema, readRules));
  if (family === undefined) return undefined;
  const given = providerConfigs?.get(metadata?.providerConfigRef ?? "");
  const providerConfig = given?.family === family.name ? given.spec : {};
  return { family, providerConfig, config };
}

/** A profile may mark any leaf as a secret, also one that a family reads as text or that is part of a path. */
function withoutFingerprints(findings: Findings, { items }: DesiredDevice): Findings {
  const secrets = [...items.values()].flatMap(({ item }) => {
    const value = itemValue(item);
    return value?.kind === "sealed" ? pathText(value) : [];
  });
  const all = JSON.stringify(findings);
  const keys = new Set(secrets.map((each) => each.slice(0, each.indexOf(":") + 1)));
  const present = [...keys].some((key) => all.includes(key)) ? secrets.filter((each) => all.includes(each)) : [];
  if (present.length === 0) return findings;
  const redact = (text: string): string => present.reduce((rest, each) => rest.replaceAll(each, "(secret)"), text);
  const message = "a field holds a secret and takes no secretRef";
  const leaking = new Set(findings.proved.filter(({ body }) => redact(body) !== body));
  const skipped: readonly Skipped[] = [
    ...findings.skipped,
    ...[...leaking].map(({ kind, name }): Skipped => ({ kind, name, reason: "invalid", message })),
  ];
  return {
    proved: findings.proved
      .filter((each) => !leaking.has(each))
      .map((each) => (each.omitted ? { ...each, omitted: each.omitted.map(redact) } : each)),
    ...(findings.unreadFields && {
      unreadFields: findings.unreadFields.map((each) => ({
        ...each,
        name: redact(each.name),
        message: redact(each.message),
      })),
    }),
    skipped: skipped.map(({ differences, ...each }) => ({
      ...each,
      name: redact(each.name),
      message: redact(each.message),
      ...(differences && {
        differences: differences.map((one) => ({
          ...one,
          path: redact(one.path),
          after: one.after && redact(one.after),
        })),
      }),
    })),
  };
}
