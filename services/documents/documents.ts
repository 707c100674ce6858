/**
 * Service documents: definitions (rules that yield items) and instances (parameters and targets), as people write
 * them. Every error names file:line:column of the field it is about.
 */
import type { z } from "zod";
import { fieldProblems, valueAt } from "../../codec/yaml/document-fields.ts";
import {
  type PositionedValue,
  jsonData,
  plainData,
  positionAt,
  readYamlInSteps,
  roundedData,
} from "../../codec/yaml/read-yaml.ts";
import {
  type Diagnostic,
  type Result,
  type SourcePosition,
  allOk,
  failure,
  ok,
  sourceError,
} from "../../model/diagnostic.ts";
import {
  complianceSchema,
  definitionSchema,
  instanceSchema,
  poolSchema,
  providerConfigSchema,
  resourceSchema,
} from "./document-schema.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import { contradictoryRenames, readIntents } from "./intents.ts";
import { readTargets } from "./targets.ts";
import { ruleInsert, ruleValue, withValuesAsTyped } from "./rule-fields.ts";
import { fieldHint, jinjaWarnings } from "./common-mistakes.ts";
import { KINDS } from "../../resources/families.ts";
import {
  providerConfigDefinition,
  resourceInstance,
  resourceRuleOf,
  unknownKind,
} from "../resources/resource-documents.ts";
import { poolDefinition } from "../pools/pool-document.ts";
import { ruleDefinition } from "./rules/rule-document.ts";
import { roundsOf } from "./round-fields.ts";
import { PLAIN_MESSAGES } from "../../model/field-messages.ts";
import type { DefinitionDocument, InstanceDocument, ServiceDocument } from "./document-types.ts";
import { nestedRuleOf } from "../nested/nested-fields.ts";
import { type Steps, withoutPauses } from "../../model/steps.ts";
import { ValueSizes } from "../cost/value-sizes.ts";
import { calendarDefinition } from "./calendars/calendar-document.ts";
import { calendarSchema } from "./calendars/calendar-schema.ts";

export type DocumentDiagnosticCode =
  "document-kind" | "document-field" | "document-value" | "document-duplicate-name" | "document-limit";

/**
 * Reads every document of one text (YAML, or JSON as its subset): `definition` and `service` documents, told apart by
 * `kind`. Several errors in one run, each at the field it is about; nothing is taken from a text with an error. Whether
 * two documents have one name is asked of a whole submission.
 */
export function readServiceDocuments(source: string, text: string): Result<readonly ServiceDocument[]> {
  return withoutPauses(readFileInSteps(source, text));
}

export function* readFileInSteps(source: string, text: string): Steps<Result<readonly ServiceDocument[]>> {
  const read = yield* readYamlInSteps(source, text);
  return read.kind === "error" ? failure(read.diagnostics) : yield* serviceDocumentsOf(read.value);
}

export function* serviceDocumentsOf(values: readonly PositionedValue[]): Steps<Result<readonly ServiceDocument[]>> {
  const errors: Diagnostic[] = [];
  const warnings: Diagnostic[] = [];
  const documents: ServiceDocument[] = [];
  for (const value of values) {
    yield;
    const kind = value.kind === "map" ? value.entries.find((entry) => entry.key === "kind") : undefined;
    if (kind?.value.kind !== "scalar") {
      errors.push(problem("document-kind", "the document has no `kind`", value.position, "kind: definition | service"));
      continue;
    }
    warnings.push(...jinjaWarnings(value));
    const refused = refusedValues(value);
    if (refused.length > 0) {
      errors.push(...refused.slice(0, MAX_ERRORS));
      continue;
    }
    collect(documents, errors, documentOf(String(kind.value.value), value));
  }
  return errors.length > 0 ? failure(errors) : ok(documents, warnings);
}

function documentOf(kind: string, value: PositionedValue): Result<ServiceDocument> {
  if (kind === "definition") return definitionOf(withValuesAsTyped(value));
  if (kind === "service") return instanceOf(value);
  if (kind === "providerConfig") {
    const config = providerConfigSchema.safeParse(plainData(value), PLAIN_MESSAGES);
    return config.success ? providerConfigDefinition(value, config.data) : fieldErrors(value, config.error);
  }
  if (kind === "pool") {
    const pool = poolSchema.safeParse(plainData(value), PLAIN_MESSAGES);
    return pool.success ? poolDefinition(value, pool.data) : fieldErrors(value, pool.error);
  }
  if (kind === "compliance") {
    const rule = complianceSchema.safeParse(plainData(value), PLAIN_MESSAGES);
    return rule.success ? ruleDefinition(value, rule.data) : fieldErrors(value, rule.error);
  }
  if (kind === "calendar") {
    const calendar = calendarSchema.safeParse(plainData(value), PLAIN_MESSAGES);
    return calendar.success ? calendarDefinition(value, calendar.data) : fieldErrors(value, calendar.error);
  }
  if (kind === "procedure") return failure([misplacedProcedure(value)]);
  if (!KINDS.has(kind))
    return failure([
      unknownKind(kind, positionAt(value, ["kind"]), [
        "definition",
        "service",
        "pool",
        "providerConfig",
        "compliance",
        "calendar",
      ]),
    ]);
  const resource = resourceSchema.safeParse(plainData(value), PLAIN_MESSAGES);
  return resource.success ? resourceInstance(value, resource.data) : fieldErrors(value, resource.error);
}

/** With aliases expanded. */
export function valuesIn(documents: readonly ServiceDocument[]): number {
  const data = documents.map((each) =>
    each.kind === "definition" ? each.json : [each.parametersJson, each.ownDefinition?.json],
  );
  return new ValueSizes().of(data).values;
}

type Files = readonly { readonly name: string; readonly text: string }[];

/** Only aliases can give a submission this many values. Each file has its own limit on them. */
const MAX_VALUES = SERVICE_LIMITS.characters / 2;
const MAX_ERRORS = 10_000;

export interface Submission {
  readonly definitions: readonly DefinitionDocument[];
  readonly instances: readonly InstanceDocument[];
}

/**
 * Reads every document of every file. Errors of all files at once; among them two documents of one kind and name
 * (`document-duplicate-name`, both places) and more documents than a submission may have (`document-limit`).
 */
export function readSubmission(files: Files): Result<Submission> {
  return withoutPauses(readSubmissionInSteps(files));
}

export function* readSubmissionInSteps(files: Files, readFile = readFileInSteps): Steps<Result<Submission>> {
  const errors: Diagnostic[] = [];
  const documents: ServiceDocument[] = [];
  const warnings: Diagnostic[] = [];
  let characters = 0;
  let values = 0;
  for (const file of files) {
    if (errors.length > MAX_ERRORS) break;
    const start = { source: file.name, line: 1, column: 1 };
    characters += file.text.length;
    if (characters > SERVICE_LIMITS.characters) {
      return failure([tooMuch("the submission has too many characters", SERVICE_LIMITS.characters, start)]);
    }
    const read = yield* readFile(file.name, file.text);
    if (read.kind === "ok") {
      values += valuesIn(read.value);
      if (values > MAX_VALUES)
        return failure([tooMuch("the aliases of the submission expand to too many values", MAX_VALUES, start)]);
      documents.push(...read.value);
      warnings.push(...read.warnings);
    } else errors.push(...read.diagnostics.slice(0, MAX_ERRORS));
  }
  const beyond = documents[SERVICE_LIMITS.documents];
  if (beyond !== undefined)
    errors.push(
      tooMuch(`a submission of ${String(documents.length)} documents`, SERVICE_LIMITS.documents, beyond.position),
    );
  const instances = documents.filter((each) => each.kind === "service");
  errors.push(...duplicatesIn(documents), ...contradictoryRenames(instances));
  if (errors.length > 0) return failure(errors);
  return ok({ definitions: documents.filter((each) => each.kind === "definition"), instances }, warnings);
}

function duplicatesIn(documents: readonly ServiceDocument[]): readonly Diagnostic[] {
  const found: Diagnostic[] = [];
  const seen = new Map<string, ServiceDocument>();
  for (const document of documents) {
    const key = `${document.kind} ${document.name}`;
    const earlier = seen.get(key);
    if (earlier === undefined) seen.set(key, document);
    else
      found.push({
        ...problem("document-duplicate-name", `${key} is defined twice in one submission`, document.position),
        places: [
          { kind: "source", position: document.position },
          { kind: "source", position: earlier.position },
        ],
      });
  }
  return found;
}

function collect(documents: ServiceDocument[], errors: Diagnostic[], result: Result<ServiceDocument>): void {
  if (result.kind === "ok") documents.push(result.value);
  else errors.push(...result.diagnostics);
}

const problem = sourceError<DocumentDiagnosticCode>;

function misplacedProcedure(value: PositionedValue): Diagnostic {
  return {
    ...problem("document-kind", "a procedure cannot be put", positionAt(value, ["kind"])),
    remedy:
      "tenure plan create --procedure FILE. In a directory of services, keep it and the files of its steps in the subdirectory procedures",
  };
}

/**
 * A document is stored as canonical JSON, which has no faithful form for nothing, fractions and torn characters; and
 * what is in it has its limits.
 */
function refusedValues(value: PositionedValue): readonly Diagnostic[] {
  switch (value.kind) {
    case "map":
      return value.entries.flatMap((entry) => [
        ...refusedText(entry.key, entry.position),
        ...refusedValues(entry.value),
      ]);
    case "sequence":
      return value.items.length > SERVICE_LIMITS.listLength
        ? [tooMuch(`a list of ${String(value.items.length)} items`, SERVICE_LIMITS.listLength, value.position)]
        : value.items.flatMap(refusedValues);
    case "scalar": {
      if (value.value === null)
        return [
          problem(
            "document-value",
            "the field has no value",
            value.position,
            'a value, "" for the empty string, or no field; a rule deletes a node with absent: true',
          ),
        ];
      if (typeof value.value === "number")
        return [
          problem(
            "document-value",
            "an unquoted fraction or exponent may lose digits",
            value.position,
            "the number in quotes",
          ),
        ];
      return typeof value.value === "string" ? refusedText(value.value, value.position) : [];
    }
  }
}

function refusedText(text: string, position: SourcePosition): readonly Diagnostic[] {
  if (text.length > SERVICE_LIMITS.textLength)
    return [tooMuch(`a string of ${String(text.length)} characters`, SERVICE_LIMITS.textLength, position)];
  return /\p{Surrogate}/u.test(text) ? [problem("document-value", "an unpaired Unicode surrogate", position)] : [];
}

function tooMuch(what: string, limit: number, position: SourcePosition): Diagnostic {
  return problem("document-limit", what, position, `${String(limit)} at most`);
}

/** A schema whose bound was rounded, or stored as text, would mean something else when it is read again. */
function roundedIntegers(value: PositionedValue | undefined): readonly Diagnostic[] {
  switch (value?.kind) {
    case undefined:
      return [];
    case "map":
      return value.entries.flatMap((entry) => roundedIntegers(entry.value));
    case "sequence":
      return value.items.flatMap(roundedIntegers);
    case "scalar":
      return typeof value.value === "bigint" && !Number.isSafeInteger(Number(value.value))
        ? [
            problem(
              "document-value",
              "a JSON Schema cannot contain an integer above 2^53",
              value.position,
              "no limit here; the YANG type enforces its own range",
            ),
          ]
        : [];
  }
}

function memberOf(value: PositionedValue, key: string): PositionedValue | undefined {
  return value.kind === "map" ? value.entries.find((entry) => entry.key === key)?.value : undefined;
}

function fieldErrors(value: PositionedValue, error: z.ZodError): Result<never> {
  return failure(
    fieldProblems(value, error).map((each) => ({
      ...problem("document-field", each.message, each.position, fieldHint(value, each)),
      ...(each.invalidField && { invalidField: each.invalidField }),
    })),
  );
}

function definitionOf(value: PositionedValue): Result<DefinitionDocument> {
  const parsed = definitionSchema.safeParse(plainData(value), PLAIN_MESSAGES);
  if (!parsed.success) return fieldErrors(value, parsed.error);
  const { data } = parsed;
  const parameters = memberOf(value, "parameters");
  const rounded = roundedIntegers(parameters);
  if (rounded.length > 0) return failure(rounded);
  const resources = allOk(
    (data.resources ?? []).map((each, index) => resourceRuleOf(valueAt(value, ["resources", index]) ?? value, each)),
  );
  if (resources.kind === "error") return resources;
  const json = jsonData(value);
  const { length } = JSON.stringify(json);
  if (length > SERVICE_LIMITS.definitionLength)
    return failure([
      tooMuch(`a definition of ${String(length)} characters of JSON`, SERVICE_LIMITS.definitionLength, value.position),
    ]);
  return ok({
    kind: "definition",
    name: data.name,
    version: data.version,
    parameters:
      parameters === undefined ? data.parameters : (roundedData(parameters) as Readonly<Record<string, unknown>>),
    parametersPosition: positionAt(value, ["parameters"]),
    position: value.position,
    json,
    checks: data.checks?.map((check, index) => {
      const written = valueAt(value, ["checks", index]);
      const fields =
        written?.kind === "map" ? written.entries.filter(({ key }) => key !== "for" && key !== "when") : [];
      return { fields, ...roundsOf(check, value, ["checks", index]) };
    }),
    ...(resources.value.length > 0 && { resources: resources.value }),
    ...(data.definitions && {
      nested: data.definitions.map((each, index) =>
        nestedRuleOf(valueAt(value, ["definitions", index]) ?? value, each),
      ),
    }),
    rules: (data.rules ?? []).map((rule, index) => {
      const at = (field: string): SourcePosition => positionAt(value, ["rules", index, field]);
      return {
        path: rule.path ?? "",
        ...(rule.lines !== undefined && { lines: rule.lines }),
        pathPosition: at(rule.lines === undefined ? "path" : "lines"),
        value: ruleValue(valueAt(value, ["rules", index, "value"])),
        absent: rule.absent === true,
        ...(rule.exclusive === true && { exclusive: true }),
        insert: ruleInsert(valueAt(value, ["rules", index, "insert"])),
        relation: rule.relation,
        ...roundsOf(rule, value, ["rules", index]),
        scope: rule.scope,
        onRemove: rule.onRemove,
      };
    }),
  });
}

function instanceOf(value: PositionedValue): Result<InstanceDocument> {
  const parsed = instanceSchema.safeParse(plainData(value), PLAIN_MESSAGES);
  if (!parsed.success) return fieldErrors(value, parsed.error);
  const { data } = parsed;
  const parametersSource = memberOf(value, "parameters");
  return ok({
    kind: "service",
    name: data.name,
    definition: { name: data.definition, version: data.version },
    pinned: data.pinned,
    description: data.description,
    team: data.team,
    ...readIntents(value, data),
    definitionPosition: positionAt(value, ["definition"]),
    versionPosition: positionAt(value, [data.version === undefined ? "definition" : "version"]),
    parameters: data.parameters,
    parametersJson: parametersSource === undefined ? {} : jsonData(parametersSource),
    parametersSource,
    targets: readTargets(value, data.targets),
    position: value.position,
  });
}
