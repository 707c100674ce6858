/** An instance document as the form holds it, and back. Fields that the form does not show pass through unchanged. */
import { deepEquals } from "@rjsf/utils";
import type { PositionedValue } from "../../../../codec/yaml/positioned-value.ts";
import { readYamlDocument } from "../../../../codec/yaml/read-yaml.ts";
import type { ServiceForm } from "../../../../contract/api/services/views.ts";
import type { Diagnostic, SourcePosition } from "../../../../model/diagnostic.ts";
import { isBuiltInKind } from "../../../../plan/review/services/document-label.ts";
import { entriesOf, fieldText, isCollection } from "../../../../services/discovery/document-text.ts";
import { slug } from "../../../../services/discovery/file-places.ts";
import { type FieldPath, hideSecrets, restoreSecrets } from "../../../../services/review/parameter-secrets.ts";
import { formValue, scalarText, writtenValue } from "./form-values.ts";

export interface Draft {
  readonly name: string;
  readonly description: string;
  /** One name or selector on each line. */
  readonly targets: string;
  /** Of a resource document, its `spec`. */
  readonly parameters: unknown;
  readonly secrets: readonly unknown[];
  readonly others: Readonly<Record<string, unknown>>;
}

/** `path` starts at the document: `["parameters", "mtu"]`. It is empty if no field is to blame. */
export interface Problem {
  readonly path: FieldPath;
  readonly message: string;
}

/** The file name in the server's diagnostics. */
export const SOURCE = "console form";

const IDENTITY_FIELDS = ["id", "name", "address", "prefix", "vni", "asn", "vrf"];
const MAX_NAME = 63;

export function draftOf({ definition, instance, secretParameters }: ServiceForm): Draft {
  const isKind = isBuiltInKind(definition.name);
  const empty = isKind ? { kind: definition.name } : { kind: "service", definition: definition.name };
  const stored = instance === undefined ? empty : formValue(parse(instance.text));
  const { name, description, targets, parameters = {}, spec = {}, ...others } = Object.fromEntries(entriesOf(stored));
  return {
    name: typeof name === "string" ? name : "",
    description: typeof description === "string" ? description : "",
    targets: Array.isArray(targets) ? targets.join("\n") : "",
    ...(isKind ? { parameters: spec, secrets: [] } : hideSecrets(parameters, secretParameters)),
    others,
  };
}

export function isResourceDraft({ others }: Pick<Draft, "others">): boolean {
  return others["kind"] !== "service";
}

export type Consent = "allRoutes" | "wait";

/** The fields beside `spec` that the document may set to true. A template has them in its definition. */
export function consentsOf(draft: Draft): readonly Consent[] {
  if (!isResourceDraft(draft)) return [];
  const { kind } = draft.others;
  return kind === "BGPPeer" || kind === "BGPDynamicPeer" ? ["allRoutes", "wait"] : ["wait"];
}

export function withConsent({ others }: Draft, name: Consent, isGiven: boolean): Pick<Draft, "others"> {
  const rest = Object.fromEntries(Object.entries(others).filter(([key]) => key !== name));
  return { others: isGiven ? { ...rest, [name]: true } : rest };
}

/** The typed name. A resource without one is named after its object and first target: `vlan-40-sw1`. */
export function serviceName(draft: Draft): string {
  if (draft.name.trim() !== "" || !isResourceDraft(draft)) return draft.name.trim();
  const spec = Object.fromEntries(entriesOf(draft.parameters));
  const identity = IDENTITY_FIELDS.map((field) => spec[field]).find((value) => value !== undefined);
  const words = [draft.others["kind"], identity, targetsOf(draft.targets)[0]].map(scalarText);
  return slug(words.join(" ")).slice(0, MAX_NAME).replace(/-$/u, "");
}

export function documentOf(draft: Draft): string {
  const { description, targets, parameters, secrets, others } = draft;
  const document = {
    ...others,
    name: serviceName(draft),
    description: description === "" ? undefined : description,
    targets: targetsOf(targets),
    [isResourceDraft(draft) ? "spec" : "parameters"]: restoreSecrets(parameters, secrets),
  };
  return entriesOf(writtenValue(document))
    .map(([key, value]) => fieldText(key, value))
    .join("");
}

/** The order of fields does not count: one that was cleared and filled in again is last. */
export function isSameDocument(first: Draft, second: Draft): boolean {
  return deepEquals(formValue(parse(documentOf(first))), formValue(parse(documentOf(second))));
}

export function targetsOf(text: string): readonly string[] {
  return text.split("\n").flatMap((line) => (line.trim() === "" ? [] : line.trim()));
}

/** Places each diagnostic at the field of the submitted `text` that it points to. */
export function problemsOf(diagnostics: readonly Diagnostic[], text: string): readonly Problem[] {
  const document = parse(text);
  return diagnostics.map(({ code, message, expected, remedy, places, missingField, invalidField, invalidValue }) => {
    const paths = places.flatMap((place) =>
      place.kind === "source" && place.position.source === SOURCE ? [pathAt(document, place.position) ?? []] : [],
    );
    const written = paths.find((each) => each.length > 0) ?? impliedField(document, code, invalidValue);
    const path = written[0] === "spec" ? written.with(0, "parameters") : written;
    if (missingField !== undefined) return { path: [...path, missingField], message: "is required" };
    const own = invalidField?.path === written.join(".") ? invalidField.problem : message;
    const hints = [
      ...(expected === undefined ? [] : [`expected ${expected}`]),
      ...(remedy === undefined ? [] : [remedy]),
    ];
    return { path, message: [own, ...hints].join("; ") };
  });
}

function impliedField(document: PositionedValue, code: string, invalidValue: string | undefined): FieldPath {
  if (code === "service-exists") return ["name"];
  return invalidValue === undefined ? [] : parameterWith(document, invalidValue);
}

/** A YANG type error points at a rule of the definition. Usually one parameter has the invalid value. */
function parameterWith(document: PositionedValue, text: string): FieldPath {
  const matches = (value: unknown, path: FieldPath): readonly FieldPath[] => {
    if (!isCollection(value)) return scalarText(value) === text ? [path] : [];
    return entriesOf(value).flatMap(([key, each]) =>
      matches(each, [...path, Array.isArray(value) ? Number(key) : key]),
    );
  };
  const [only = [], other] = matches(formValue(document), []).filter(
    ([field]) => field === "parameters" || field === "spec",
  );
  return other === undefined ? only : [];
}

/** A block map starts where its first key does; the map is meant then. */
function pathAt(value: PositionedValue, position: SourcePosition): FieldPath | undefined {
  const isAt = ({ line, column }: SourcePosition): boolean => line === position.line && column === position.column;
  if (isAt(value.position)) return [];
  if (value.kind === "scalar") return undefined;
  const members =
    value.kind === "map"
      ? value.entries
      : value.items.map((item, key) => ({ key, value: item, position: item.position }));
  for (const member of members) {
    const below = isAt(member.position) ? [] : pathAt(member.value, position);
    if (below !== undefined) return [member.key, ...below];
  }
  return undefined;
}

function parse(text: string): PositionedValue {
  const read = readYamlDocument(SOURCE, text);
  if (read.kind === "ok") return read.value;
  throw new Error(`The instance document is invalid: ${read.diagnostics.map(({ message }) => message).join("; ")}`);
}
