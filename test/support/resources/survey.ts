/** Creates every sample on one module set. What the modules cannot store must be refused with a clear error. */
import { KINDS } from "../../../resources/families.ts";
import { resourceKey } from "../../../resources/read-resources.ts";
import type { Schema } from "../../../model/schema.ts";
import { missingFields } from "./covers.ts";
import { changesOf, newFindings, refusalOf } from "./edits/trial.ts";
import { fabricSamples } from "./fabric-samples.ts";
import type { FamilyCase } from "./family-suite.ts";
import { fieldSamples } from "./field-samples.ts";
import { ResourceLab, resource } from "./lab.ts";
import { type FamilyName, type Sample, policyService, samplesFor } from "./samples.ts";

export type SurveyedSet = Pick<FamilyCase, "family" | "moduleFaults" | "lossy">;

export interface Survey {
  /** Without their refused fields. */
  readonly created: Sample[];
  /** Such as `upstream: StaticRoute.description`. */
  readonly refusals: string[];
  readonly faults: string[];
}

/** It names the device, and the field unless the whole kind is missing. */
const CLEAR_REFUSAL = /^spec\.\S+ on r1: .*\[(?:UnsupportedField|InvalidArgument)\]$|on r1: .*\[CapabilityMissing\]$/u;

export function sampleSets(family: FamilyName): Sample[][] {
  return [samplesFor(family), fabricSamples(family), fieldSamples(family)];
}

export async function surveyOf(schema: Schema, set: SurveyedSet): Promise<Survey> {
  const empty = new ResourceLab(schema);
  if (set.family !== "ietf") await empty.put(policyService(set.family));
  if (set.family === "iosxe")
    await empty.configure({ "/native/router/bgp[id='65001']/bgp/default/ipv4-unicast": false });
  empty.forgetServices();

  const survey: Survey = { created: [], refusals: [], faults: [] };
  for (const samples of sampleSets(set.family)) {
    const start = survey.created.length;
    let lab = empty;
    for (const sample of samples) lab = await create(lab, sample, set, survey);
    const created = survey.created.slice(start);
    // Some fields are read from later objects, such as the ID of a MAC-VRF from its ports.
    survey.faults.push(...created.flatMap((sample) => misreadFields(lab, sample, set)));
    survey.faults.push(...(await adoptionFaults(lab, created)));
  }
  return survey;
}

/** A sample is tried again without each field that is refused. */
async function create(lab: ResourceLab, sample: Sample, set: SurveyedSet, survey: Survey): Promise<ResourceLab> {
  const { kind, name, spec } = sample;
  const next = lab.fork();
  const refusal = await refusalOf(next, [resource(kind, name, spec)]);
  if (refusal === undefined) {
    const faults = await faultsOf(lab, next, sample, set);
    survey.faults.push(...faults.map((fault) => `${name}: ${fault}`));
    survey.created.push(sample);
    return next;
  }
  const [line = ""] = refusal.split("\n");
  const field = /^spec\.(\w+)/u.exec(line)?.[1] ?? "";
  if (line.startsWith("waits: ")) survey.refusals.push(`${name}: waits`);
  else if (CLEAR_REFUSAL.test(line)) survey.refusals.push(`${name}: ${kind}${field && `.${field}`}`);
  else survey.faults.push(`${name}: ${line}`);
  const { [field]: refused, ...rest } = spec;
  const isOptional = refused !== undefined && KINDS.get(kind)!.schema.safeParse(rest).success;
  return isOptional ? create(lab, { ...sample, spec: rest }, set, survey) : lab;
}

/** The new object is valid. A second put changes nothing, and a removal leaves nothing. */
async function faultsOf(before: ResourceLab, after: ResourceLab, sample: Sample, set: SurveyedSet): Promise<string[]> {
  const again = after.fork();
  await again.put([resource(sample.kind, sample.name, sample.spec)]);
  const removed = after.fork();
  removed.remove(sample.name);
  return [
    ...newFindings(before, after, set),
    ...changesOf(after, again).map(({ path }) => `a second put changes ${path}`),
    ...changesOf(before, removed).map(({ path }) => `a removal does not restore ${path}`),
  ];
}

/** The same documents adopt the imported configuration without a change. */
async function adoptionFaults(lab: ResourceLab, samples: readonly Sample[]): Promise<string[]> {
  const imported = lab.fork();
  imported.load(lab.tree());
  const documents = samples.map(({ kind, name, spec }) => resource(kind, name, spec));
  const refusal = await refusalOf(imported, documents);
  if (refusal !== undefined) return [`adoption: ${refusal}`];
  return changesOf(lab, imported).map(({ path }) => `adoption changes ${path}`);
}

function misreadFields(lab: ResourceLab, { kind, name, spec }: Sample, { lossy = [] }: SurveyedSet): string[] {
  const { schema, isOrdered = false } = KINDS.get(kind)!;
  const wanted = schema.parse(spec);
  const { spec: read, unreadFields = {} } = lab.read(kind, "tree").found.get(resourceKey(kind, wanted)) ?? {};
  return missingFields(read, wanted, isOrdered)
    .filter((field) => !lossy.includes(`${kind}.${field}`) && !unreadFields[field])
    .map((field) => `${name}: ${field || "it"} does not read back: ${JSON.stringify(read)}`);
}
