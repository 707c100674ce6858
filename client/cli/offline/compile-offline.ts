/**
 * A submission compiled as the pipeline would, on devices that are nothing but a schema and a configuration: no service
 * stands on them yet, and what they have was imported.
 */
import { createHash } from "node:crypto";
import serialize from "canonicalize";
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { parseGoal } from "../../../goal/device-goal.ts";
import { type Diagnostic, type Result, formatPlace } from "../../../model/diagnostic.ts";
import type { Item } from "../../../model/item.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DataTree } from "../../../model/tree.ts";
import { displayValue } from "../../../model/value.ts";
import type { ValidationFinding } from "../../../model/validation/finding.ts";
import { type ValidationPolicy, withExemptions } from "../../../model/validation/policy.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { judgeChange } from "../../../plan/validation-findings.ts";
import { CompileBudget } from "../../../services/compile/compile-budget.ts";
import { compileDefinition } from "../../../services/compile/compile-definition.ts";
import type { Yield } from "../../../services/compile/yield.ts";
import { compileInstances } from "../../../services/compile/compile-targets.ts";
import type { DesiredDevice, DesiredState, LinkScope, RevisionBody } from "../../../services/desired-state.ts";
import { type Submission, readSubmission } from "../../../services/documents/documents.ts";
import type { Explanation } from "../../../services/ownership/explanation.ts";
import { findDefinition } from "../../../services/documents/find-definition.ts";
import { type Proposal, type ProposeOptions, type PutInstance, propose } from "../../../services/ownership/propose.ts";
import { DesiredChange } from "../../../services/ownership/unsent-nodes.ts";
import { noQuirks } from "../../../plan/device/device-quirks.ts";
import { CliError } from "../../cli-error.ts";
import { explanationText } from "../changes/proposal-text.ts";
import type { Session } from "../session.ts";
import { table } from "../output/table.ts";
import { fitting, formatOfFile } from "./data-file.ts";
import { findingLine, reportWarnings } from "./findings.ts";
import { readPolicyFile } from "./policy-file.ts";
import { type ProfileOptions, chosenProfile, readDeviceFile, scopeWarnings } from "./device-profile.ts";
import { loadSchema } from "./schema.ts";
import { offlineSecrets, secretConcealer } from "./marked-secrets.ts";
import type { SchemaOptions } from "./schema-options.ts";
import { type MetadataOptions, metadataOf } from "../devices/metadata.ts";
import type { DeviceMetadata } from "../../../model/device-metadata.ts";
import { readData } from "../../../plan/device/read-data-file.ts";
import { readServiceFiles } from "../services/service-files.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";
import { effectMessages } from "../../../services/resources/read-change.ts";
import { providerConfigsOf } from "../../../services/resources/resource-documents.ts";
import { linesText } from "../output/terminal-text.ts";
import type { InstanceDocument } from "../../../services/documents/document-types.ts";
import { type KnownDefinition, prepareInstances } from "../../../services/compile/prepare-instances.ts";
import { counted } from "../../../plan/text/value-text.ts";

export type BaseFormat = "xml" | "json" | "goal";

export interface ServiceCompileOptions extends SchemaOptions, ProfileOptions, MetadataOptions {
  readonly base?: string;
  /** How the base is written; undefined: as its first character tells. */
  readonly from?: BaseFormat;
  readonly policy?: string;
}

export interface CompiledItem {
  readonly service: string;
  readonly relation: "owns" | "depends";
  readonly path: string;
  readonly value?: string;
  readonly absent?: true;
  readonly scope: LinkScope;
  readonly onRemove: "delete" | "keep";
  /** `file:line:column` of what says it. */
  readonly rule: string;
}

export interface CompiledDevice {
  readonly device: string;
  readonly items: readonly CompiledItem[];
  /** What changes on top of the base, and why. */
  readonly explanations: readonly Explanation[];
  /** Rules of the modules that the base keeps and the result breaks. */
  readonly findings: readonly ValidationFinding[];
  /** What the base loses or opens. Absent: nothing. */
  readonly effects?: readonly string[];
}

export interface CompiledServices {
  readonly devices: readonly CompiledDevice[];
  readonly services: readonly {
    readonly name: string;
    readonly definition: string;
    readonly version: string;
    readonly status: "consistent" | "inconsistent";
  }[];
}

export interface OfflineCompilation {
  readonly result: CompiledServices;
  readonly text: string;
  /** By the validation policy; whatever else is wrong is thrown. */
  readonly refused: boolean;
}

/** Throws `refused` with every error of the first stage that found one, and what reading files throws. */
export async function compileOffline(
  session: Session,
  names: readonly string[],
  options: ServiceCompileOptions,
): Promise<OfflineCompilation> {
  const documents = readSubmission((await readServiceFiles(names)).files);
  if (documents.kind === "ok") reportWarnings(session, documents.warnings);
  const submission = accepted(documents);
  const policy = options.policy === undefined ? undefined : await readPolicyFile(options.policy);
  const schema = await loadSchema(session, options);
  const profile = await chosenProfile(options);
  const read = await readBase(schema, options, profile);
  reportWarnings(session, scopeWarnings(read));
  const base = secretConcealer([], profile)(read);
  const changes = await compileChanges(submission, base, profile, await metadataOf(options));
  reportWarnings(
    session,
    changes.flatMap(waitingConditions).map(({ reason, source, path, device, message }) => ({
      code: reason,
      severity: "warning",
      message: `${source}, ${path}: on ${device}: ${message}; add it to the files or to --base`,
      places: [],
    })),
  );
  const configuration = options.base === undefined ? "unknown" : "known";
  const { state, proposal } = proposalOf(submission, { base, changes, configuration });
  const exempting = withExemptions(policy, profile?.quirks.exemptions);
  const unsendable = proposal.wishes.flatMap(({ device, put }) => {
    const before = state.devices.get(device);
    const writes = proposal.body.devices.find((each) => each.device === device);
    if (before === undefined || writes === undefined) return [];
    const change = new DesiredChange({
      before,
      writes,
      schema,
      policy: exempting,
      quirks: profile?.quirks ?? noQuirks,
    });
    return change.refusals(put, configuration);
  });
  if (unsendable.length > 0) throw refusal(unsendable);
  const result = resultOf({ base, profile, changes, state, proposal }, exempting);
  const findings = result.devices.flatMap((each) => each.findings);
  const refused = policy !== undefined && findings.some((each) => each.severity === "error");
  return { result, text: textOf(result, refused ? policy.name : undefined), refused };
}

function accepted<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw refusal(result.diagnostics);
}

function refusal(diagnostics: readonly Diagnostic[]): CliError {
  return new CliError({
    code: "refused",
    message: `the submission is refused: ${counted(diagnostics.length, "error")}`,
    diagnostics,
  });
}

async function readBase(
  schema: Schema,
  { base, from }: ServiceCompileOptions,
  profile: DeviceProfile | undefined,
): Promise<DataTree> {
  if (base === undefined) return accepted(treeFromItems(schema, []));
  const file = await readDeviceFile(base, profile);
  return fitting(
    from === "goal"
      ? parseGoal(schema, file.text, { source: file.name })
      : readData(schema, file, { format: from ?? formatOfFile(file), nodes: "config", profile }),
    file,
  );
}

async function compileChanges(
  { definitions, instances }: Submission,
  base: DataTree,
  profile: DeviceProfile | undefined,
  metadata: DeviceMetadata = {},
): Promise<readonly PutInstance[]> {
  const errors: Diagnostic[] = [];
  const known = new Map<InstanceDocument, KnownDefinition>();
  for (const definition of definitions) {
    const compiled = compileDefinition(definition);
    if (compiled.kind === "error") errors.push(...compiled.diagnostics);
  }
  for (const instance of instances) {
    const found = findDefinition(instance, { given: definitions, stored: [], services: [] });
    if (found.kind === "error") errors.push(...found.diagnostics);
    else if (found.value.kind === "given") {
      const { definition } = found.value;
      known.set(instance, { definition, document: digestOf(definition.json) });
    }
  }
  const prepared = prepareInstances(known);
  if (prepared.kind === "error") errors.push(...prepared.diagnostics);
  if (errors.length > 0 || prepared.kind === "error")
    throw refusal([...new Map(errors.map((each) => [JSON.stringify(each), each])).values()]);
  const budget = new CompileBudget();
  const desired = { items: importedItems(base), links: [] };
  const targetOf = (name: string) => ({
    id: name,
    device: name,
    schema: base.schema,
    readRules: profile,
    desired,
    metadata,
    budget,
    ...offlineSecrets(profile),
  });
  return accepted(
    await compileInstances(prepared.value, {
      targetOf,
      canonicalText,
      breathe: () => Promise.resolve(),
      providerConfigs: providerConfigsOf(definitions),
    }),
  );
}

interface Compilation {
  readonly base: DataTree;
  readonly profile: DeviceProfile | undefined;
  readonly changes: readonly PutInstance[];
  readonly state: DesiredState;
  readonly proposal: Proposal;
}

function proposalOf(
  { definitions, instances }: Submission,
  {
    base,
    changes,
    configuration,
  }: Pick<Compilation, "base" | "changes"> & Required<Pick<ProposeOptions, "configuration">>,
): Pick<Compilation, "state" | "proposal"> {
  const names = [...new Set(instances.flatMap((instance) => instance.targets.map(({ name }) => name)))].sort();
  const items = importedItems(base);
  const state: DesiredState = {
    revision: 1,
    devices: new Map(
      names.map((name) => [name, { device: name, name, moduleSet: "", items, links: [] } satisfies DesiredDevice]),
    ),
    services: new Map(),
    definitions: new Map(),
  };
  const schemas = new Map(names.map((name) => [name, base.schema]));
  const writes = definitions.map(({ name, version, json }) => ({ name, version, document: digestOf(json) }));
  return { state, proposal: accepted(propose(state, schemas, changes, writes, { configuration })) };
}

function importedItems(base: DataTree): DesiredDevice["items"] {
  return new Map(
    itemsOf(base).map((item) => [item.path, { item, setBy: { kind: "import" }, since: 1, retained: false } as const]),
  );
}

function resultOf(compilation: Compilation, policy: ValidationPolicy | undefined): CompiledServices {
  const { changes, proposal, state } = compilation;
  const inconsistent = new Set(
    proposal.body.statuses.filter(({ status }) => status.kind === "inconsistent").map(({ service }) => service),
  );
  return {
    devices: [...state.devices.keys()].map((device) => deviceOf(device, compilation, policy)),
    services: changes.map(({ name, definition }) => ({
      name,
      definition: definition.name,
      version: definition.version,
      status: inconsistent.has(name) ? "inconsistent" : "consistent",
    })),
  };
}

function deviceOf(
  device: string,
  { base, profile, changes, proposal }: Compilation,
  policy: ValidationPolicy | undefined,
): CompiledDevice {
  const writes = proposal.body.devices.find((each) => each.device === device);
  const scopes = new Map(
    writes?.putLinks.map((link) => [`${link.service} ${link.relation} ${link.path}`, link.scope] as const),
  );
  const itemOf = (each: Yield): CompiledItem => ({
    service: each.service,
    relation: each.relation,
    path: each.text,
    ...(each.absent && { absent: true }),
    ...(each.value === undefined ? {} : { value: displayValue(each.value) }),
    scope: scopes.get(`${each.service} ${each.relation} ${each.text}`) ?? each.scope ?? "node",
    onRemove: each.onRemove,
    rule: formatPlace({ kind: "source", position: each.writer }),
  });
  const after = afterWrites(base, writes);
  const effects = after === undefined || base.roots.size === 0 ? [] : effectMessages(profile, base, after);
  return {
    device,
    items: changes.flatMap((change) => change.yields.get(device) ?? []).map(itemOf),
    explanations: proposal.explanations.filter((each) => each.device === device),
    findings: after === undefined ? [] : judgeChange(base, after, policy).introduced,
    ...(effects.length > 0 && { effects }),
  };
}

function afterWrites(base: DataTree, writes: RevisionBody["devices"][number] | undefined): DataTree | undefined {
  if (writes === undefined) return undefined;
  const items = new Map<string, Item>(itemsOf(base).map((item) => [item.path, item]));
  for (const path of writes.remove) items.delete(path);
  for (const { item } of writes.put) items.set(item.path, item);
  return accepted(treeFromItems(base.schema, [...items.values()]));
}

function textOf({ devices, services }: CompiledServices, refusedBy: string | undefined): string {
  const lines = services.map(
    ({ name, definition, version, status }) => `service ${name}, definition ${definition} ${version}: ${status}`,
  );
  for (const { device, items, explanations, findings, effects = [] } of devices) {
    const rows = items.map((each) => [
      each.absent === true ? "absent" : each.relation,
      each.value === undefined ? each.path : `${each.path} = ${shown(each.value)}`,
      each.scope,
      each.onRemove,
      each.service,
      each.rule,
    ]);
    const head = ["relation", "item", "scope", "on remove", "service", "rule"];
    lines.push("", `device ${device}`, ...indented(table(head, rows, "no items")));
    const changes = explanations.map(explanationText);
    lines.push(
      ...(changes.length === 0
        ? ["  no changes to the base configuration"]
        : ["  changes", ...changes.map((each) => `    ${each}`)]),
    );
    if (effects.length > 0) lines.push("  effects", ...effects.map((each) => `    ${each}`));
    if (findings.length > 0) lines.push("  breaks", ...findings.map((each) => `    ${findingLine(each)}`));
  }
  if (services.length === 0) lines.push("no instances: the definitions are valid, but their rules were not evaluated");
  if (refusedBy !== undefined) lines.push("", `refused by validation policy ${refusedBy}`);
  return linesText(lines);
}

function indented(text: string): readonly string[] {
  return text
    .trimEnd()
    .split("\n")
    .map((line) => `  ${line}`);
}

/** A table has one line for an item. */
function shown(value: string): string {
  return /[\u0000-\u001f\u007f]/.test(value) ? JSON.stringify(value) : value;
}

function canonicalText(json: unknown): string {
  return serialize(json) ?? "{}";
}

function digestOf(json: unknown): string {
  return createHash("sha256").update(canonicalText(json)).digest("hex");
}
