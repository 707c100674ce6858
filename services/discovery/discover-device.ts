/** Finds the service documents that describe one device's desired configuration as it is. */
import { familyFor } from "../resources/device-family.ts";
import { GENERIC_FAMILY, KINDS } from "../../resources/families.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import type { DeviceConfig } from "../../resources/read-resources.ts";
import { deviceVariables } from "../compile/expression.ts";
import type { DefinitionDocument } from "../documents/document-types.ts";
import { SubmissionView } from "../resources/desired-view.ts";
import { KnownReadings } from "../resources/native/known-readings.ts";
import { idsOf, statedBridges } from "../resources/stated-bridges.ts";
import { type FleetBridges, proposedBridges } from "./bridge-ids.ts";
import { definitionCandidates } from "./definition/definition-candidates.ts";
import { discoverResources } from "./discover-resources.ts";
import type { Findings, Proved } from "./findings.ts";
import { redacted, redactorOf, withoutLeaks } from "./fingerprints.ts";
import { rebuildLeniently } from "./leaner-documents.ts";
import { omittedNodes, suppliedNodes } from "./omitted-nodes.ts";
import type { OtherServices } from "./other-services.ts";
import { type Proof, prove } from "./prove.ts";
import type { ResourceSource } from "./resource-candidates.ts";
import { type StartOptions, shareOf, startOf } from "./share.ts";
import { surveyDevice } from "./survey.ts";
import { type TenantFinder, findTenants } from "./tenants/find-tenants.ts";
import { type DiscoveryTarget, type ProofOptions, unpacked } from "./trials.ts";

export interface DiscoveryOptions extends StartOptions {
  /** Default: all. With a definition, its instances are found instead. */
  readonly kinds?: readonly string[] | undefined;
  readonly fleetBridges?: FleetBridges | undefined;
  /** The stored services, which may take objects of this device. */
  readonly others?: OtherServices | undefined;
}

/** The kinds of a comma-separated list, in which case does not matter. */
export function knownKinds(list: string | undefined, refusal: (message: string) => Error): string[] | undefined {
  return list?.split(",").map((given) => {
    const kind = [...KINDS.keys()].find((each) => each.toLowerCase() === given.toLowerCase());
    if (kind === undefined) throw refusal(`unknown kind ${given}; expected ${[...KINDS.keys()].join(", ")}`);
    return kind;
  });
}

export async function discoverDevice(device: DiscoveryTarget, given: DiscoveryOptions): Promise<Findings> {
  const target = { ...unpacked(device), readings: new KnownReadings() };
  const options: DiscoveryOptions = { ...given, prepared: new Map() };
  const { schema, desired, isSecret } = target;
  const { definition, kinds } = options;
  options.onStep?.("reading objects");
  const redact = redactorOf(desired);
  const proposed = statesBridges(options) ? await proposedBridges(target, options.fleetBridges) : [];
  const bridgeIds = idsOf([...statedBridges(target.services), ...proposed]);
  const config = { schema, desired: new SubmissionView(schema, desired), bridgeIds };
  const compared = async (findings: Findings): Promise<Findings> =>
    (await options.others?.compare(findings, target, options)) ?? findings;
  if (definition !== undefined) {
    const proof = withoutLeaks(await instances(definition, config, target, options), redact);
    return redacted(await compared(findingsOf(proof)), redact);
  }
  const source = resourceSource(target, config, options);
  const obstacle = source.family === GENERIC_FAMILY ? whyNoNativeDocuments(target, kinds) : undefined;
  if (obstacle !== undefined)
    return { proved: [], skipped: [{ kind: "", name: "", reason: "no-family", message: obstacle }] };

  const survey = surveyDevice(target, source);
  const found = await discoverResources(survey, kinds, options);
  const { objects, unreadFields } = found;
  const whole = withoutLeaks(found, redact);
  options.onStep?.("measuring the share");
  const start = kinds === undefined ? await startOf(survey, options) : undefined;
  const onEmptyDevice = start && (await rebuildLeniently(whole.proved, start, target, options));
  const proof = { ...whole, proved: onEmptyDevice?.proved ?? whole.proved };
  const supplied = start && onEmptyDevice ? suppliedNodes(desired, onEmptyDevice.rebuilt.items, start.items) : [];
  const stated = [...proof.proved.flatMap((each) => each.stated.map(({ text }) => text)), ...found.noted, ...supplied];
  const subtrees = objects.flatMap(({ nodes }) => nodes.map(({ text }) => text));
  const findings = await compared({
    ...findingsOf(proof, omittedNodes({ schema, desired, isSecret, subtrees, stated, withheld: survey.withheld })),
    ...(unreadFields.length > 0 && { unreadFields }),
  });
  if (onEmptyDevice === undefined) return redacted(findings, redact);
  await options.breathe();
  const documents = { ...proof, objects, displaced: displacedDocuments(findings, proof) };
  const share = shareOf(documents, onEmptyDevice.rebuilt, survey);
  return redacted(withTenants({ ...findings, share }, proof, findTenants(found, target)), redact);
}

/** For a device without a model family. A read-only dialect only guesses which lines have secrets. */
function whyNoNativeDocuments({ isReadOnly }: DiscoveryTarget, kinds: DiscoveryOptions["kinds"]): string | undefined {
  if (isReadOnly === true) return "the device's profile is read-only, so no service can manage it";
  if (kinds === undefined || kinds.includes(NATIVE)) return undefined;
  return "the device's managed modules are of no model family, so it has only the kind Native";
}

/** Those that are not written, because a service takes their object that is not known to be equal. */
function displacedDocuments({ proved, related = [] }: Findings, proof: Proof): Proof["proved"] {
  const unequal = new Set<string | undefined>(
    related.flatMap((each) => (each.relation === "equal" ? [] : each.service)),
  );
  return proof.proved.filter((_, at) => unequal.has(proved[at]?.service));
}

/** The documents of `findings` are those of the proof, in the same order. */
function withTenants(findings: Findings, proof: Proof, tenantOf: TenantFinder): Findings {
  const tenants = proof.proved.map(tenantOf);
  return { ...findings, proved: findings.proved.map((each, at) => ({ ...each, ...tenants[at] })) };
}

/** An Interface can use a proposed VLAN ID only together with the VLAN's document. */
function statesBridges({ definition, kinds }: DiscoveryOptions): boolean {
  if (definition !== undefined) return false;
  return kinds === undefined || kinds.includes("VLAN") || !kinds.includes("Interface");
}

async function instances(
  definition: DefinitionDocument,
  config: DeviceConfig,
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<Proof> {
  const { candidates, skipped } = await definitionCandidates(definition, {
    rules: { ...config, isSecret: target.isSecret },
    resources: resourceSource(target, config, options),
    scope: { params: {}, device: target.device, variables: deviceVariables(target.metadata) },
    breathe: options.breathe,
  });
  const proof = await prove(candidates, target, options);
  return { proved: proof.proved, skipped: [...skipped, ...proof.skipped] };
}

/** `bySubtree` has the omitted nodes. */
function findingsOf({ proved, skipped }: Proof, bySubtree?: ReadonlyMap<string, readonly string[]>): Findings {
  return {
    proved: proved.map(({ kind, name, head, body, nodes, stated, obstacles }): Proved => {
      const omitted = [...new Set(nodes)].flatMap((root) => bySubtree?.get(root) ?? []);
      return {
        kind,
        name,
        head,
        body,
        nodes: stated.length,
        ...(obstacles && { obstacles }),
        ...(omitted.length > 0 && { omitted }),
      };
    }),
    skipped: skipped.map(({ obstacles: _, ...each }) => each),
  };
}

export function resourceSource(
  { schema, readRules, metadata }: Pick<DiscoveryTarget, "schema" | "readRules" | "metadata">,
  config: DeviceConfig,
  { providerConfigs }: Pick<DiscoveryOptions, "providerConfigs">,
): ResourceSource {
  const family = familyFor(schema, readRules) ?? GENERIC_FAMILY;
  const given = providerConfigs?.get(metadata?.providerConfigRef ?? "");
  const providerConfig = given?.family === family.name ? given.spec : {};
  return { family, providerConfig, config };
}
