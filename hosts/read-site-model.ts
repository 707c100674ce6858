/** The inputs of the site compiler as one model, whose parts know where their fields are written. */
import type { z } from "zod";
import { fieldOfSchemaError, fieldProblems } from "../codec/yaml/document-fields.ts";
import { type PositionedValue, positionAt, readYaml, roundedData } from "../codec/yaml/read-yaml.ts";
import { type Result, type SourcePosition, failure, ok } from "../model/diagnostic.ts";
import type { FieldPath } from "../model/document-fields.ts";
import type { ContractDocument, ContractSchemas } from "./contract-schemas.ts";
import {
  type Coverage,
  type DeviceTrust,
  type RolesFile,
  type ServiceRecord,
  type ServicesFile,
  type WritersFile,
  deviceTrustForm,
  rolesForm,
  servicesForm,
  writersForm,
} from "./input-forms.ts";
import { unwritableFaults } from "./rendered-text.ts";
import { type SiteError, fault } from "./site-diagnostic.ts";

/** A file as a person named it, YAML or JSON. */
export interface SiteText {
  readonly name: string;
  readonly text: string;
}

export interface SiteTexts {
  readonly services: SiteText;
  readonly roles: SiteText;
  readonly writers: SiteText;
  readonly deviceTrust: SiteText;
}

/** A part of an input. `at` tells where a field of it is written, or what would hold the field if it were there. */
export interface Placed<Value> {
  readonly value: Value;
  readonly at: (...field: FieldPath) => SourcePosition;
}

export interface SiteModel {
  readonly domains: ReadonlyMap<string, Placed<Coverage>>;
  readonly bundles: ReadonlyMap<string, Placed<ServicesFile["bundles"][string]>>;
  readonly services: readonly Placed<ServiceRecord>[];
  readonly roles: ReadonlyMap<string, Placed<RolesFile["roles"][string]>>;
  readonly writers: readonly Placed<WritersFile["writers"][number]>[];
  readonly deviceTrust: Placed<DeviceTrust>;
}

/**
 * Reads all inputs. Errors of all files at once, each with its place: those of `readYaml`; if there are none, `site-field`
 * (a field that is not as the inputs have it), `site-schema` (what only the contract's schemas refuse) and, in the trust
 * that is copied as it stands, `site-text`.
 */
export function readSiteModel(texts: SiteTexts, contract: ContractSchemas | undefined): Result<SiteModel> {
  const read = [texts.services, texts.roles, texts.writers, texts.deviceTrust].map(readDocument);
  const [services, roles, writers, trust] = read.map((each) => (each.kind === "ok" ? each.value : undefined));
  if (services === undefined || roles === undefined || writers === undefined || trust === undefined)
    return failure(read.flatMap((each) => (each.kind === "error" ? each.diagnostics : [])));

  const errors: SiteError[] = [];
  /** The contract's schemas are asked about what has the right form, since they would say the rest again. */
  const typed = <Form>(document: PositionedValue, form: z.ZodType<Form>, check: () => readonly SiteError[]) => {
    const parsed = form.safeParse(roundedData(document));
    if (!parsed.success) {
      for (const { message, position } of fieldProblems(document, parsed.error))
        errors.push(fault("site-field", message, { position }));
      return undefined;
    }
    errors.push(...check());
    return placed(document, parsed.data, []);
  };
  const judged = (document: PositionedValue, as: ContractDocument) => () => schemaFaults(contract, as, document);

  const servicesFile = typed(services, servicesForm, judged(services, "services"));
  const rolesFile = typed(roles, rolesForm, judged(roles, "roles"));
  const writersFile = typed(writers, writersForm, judged(writers, "launchd-writers"));
  const deviceTrust = typed(trust, deviceTrustForm, () => [
    ...copiedFaults(trust),
    ...schemaFaults(contract, "goal-file", goalOfTrustAlone(trust)),
  ]);
  if (
    errors.length > 0 ||
    servicesFile === undefined ||
    rolesFile === undefined ||
    writersFile === undefined ||
    deviceTrust === undefined
  )
    return failure(errors);
  return ok({
    domains: membersOf(services, servicesFile.value.domains, "domains"),
    bundles: membersOf(services, servicesFile.value.bundles, "bundles"),
    services: servicesFile.value.services.map((each, index) => placed(services, each, ["services", index])),
    roles: membersOf(roles, rolesFile.value.roles, "roles"),
    writers: writersFile.value.writers.map((each, index) => placed(writers, each, ["writers", index])),
    deviceTrust,
  });
}

function readDocument({ name, text }: SiteText): Result<PositionedValue> {
  const documents: Result<readonly PositionedValue[]> = readYaml(name, text);
  if (documents.kind === "error") return documents;
  const [document, second] = documents.value;
  if (document !== undefined && second === undefined) return ok(document);
  return failure([fault("site-field", "more than one document", { position: second?.position, expected: "one" })]);
}

function placed<Value>(document: PositionedValue, value: Value, path: FieldPath): Placed<Value> {
  return { value, at: (...field) => positionAt(document, [...path, ...field]) };
}

/** A map, since a domain may be called as something that every object has: `constructor`. */
function membersOf<Value>(
  document: PositionedValue,
  members: Readonly<Record<string, Value>>,
  field: string,
): ReadonlyMap<string, Placed<Value>> {
  return new Map(Object.entries(members).map(([name, value]) => [name, placed(document, value, [field, name])]));
}

function schemaFaults(
  contract: ContractSchemas | undefined,
  as: ContractDocument,
  document: PositionedValue,
): readonly SiteError[] {
  const errors = contract?.errorsOf(as, roundedData(document)) ?? [];
  return errors.map((error) => {
    const { path, isUnknown, position } = fieldOfSchemaError(document, error);
    const what = isUnknown ? "is not a field of the contract" : (error.message ?? "violates the contract");
    return fault("site-schema", `${path.join(".")} ${what}`, { position });
  });
}

/** What a host gets that runs no service: the contract has a schema for whole goals only. */
function goalOfTrustAlone(trust: PositionedValue): PositionedValue {
  const { position } = trust;
  const map = (members: Readonly<Record<string, PositionedValue>>): PositionedValue => ({
    kind: "map",
    position,
    entries: Object.entries(members).map(([key, value]) => ({ key, position, value })),
  });
  return map({
    schema_version: { kind: "scalar", position, value: 1 },
    host: { kind: "scalar", position, value: `ed25519:${"0".repeat(64)}` },
    domains: map({ "device-trust": trust }),
  });
}

/** Canonical bytes have no nothing, no fractions and one spelling of each text. */
function copiedFaults(value: PositionedValue): readonly SiteError[] {
  switch (value.kind) {
    case "map":
      return value.entries.flatMap((entry) => [
        ...unwritableFaults("a name", entry.key, entry.position),
        ...copiedFaults(entry.value),
      ]);
    case "sequence":
      return value.items.flatMap(copiedFaults);
    case "scalar": {
      const { value: scalar, position } = value;
      if (typeof scalar === "string") return unwritableFaults("a string", scalar, position);
      if (typeof scalar === "boolean" || Number.isSafeInteger(Number(scalar ?? Number.NaN))) return [];
      return [fault("site-text", `${String(scalar)} is not allowed in a goal`, { position, expected: "a string" })];
    }
  }
}
