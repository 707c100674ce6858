/** Service documents after parsing. */
import type { PositionedEntry, PositionedValue } from "../../codec/yaml/read-yaml.ts";
import type { SourcePosition } from "../../model/diagnostic.ts";
import type { ComplianceRule } from "./rules/rule-types.ts";
import type { LinkRelation, LinkScope, OnRemove } from "../desired-state.ts";
import type { Removal } from "../instance-details.ts";
import type { Pool } from "../pools/pool-types.ts";
import type { Target } from "./targets.ts";
import type { RuleInsert, RuleValue } from "./rule-fields.ts";
import type { UsedDocument } from "../instance-details.ts";
import type { Calendar } from "./calendars/calendar-types.ts";

export interface Rule {
  /** Path template: `${..}` only in quoted key values. */
  readonly path: string;
  /** With these, the path is empty. */
  readonly lines?: string;
  readonly pathPosition: SourcePosition;
  /** Undefined where only existence is meant. */
  readonly value: RuleValue | undefined;
  readonly absent: boolean;
  readonly exclusive?: true;
  readonly insert: RuleInsert | undefined;
  readonly relation: LinkRelation;
  /** Lists that the rule goes through, each within the one before it; none: the rule yields once. */
  readonly for: readonly RuleLoop[];
  readonly when: { readonly expression: string; readonly position: SourcePosition } | undefined;
  /** Undefined: decided by whether the service creates the item. */
  readonly scope: LinkScope | undefined;
  readonly onRemove: OnRemove;
  readonly position: SourcePosition;
}

/** `NAME in EXPRESSION`. */
export interface RuleLoop {
  readonly variable: string;
  readonly expression: string;
  readonly position: SourcePosition;
}

export interface CheckRule extends Pick<Rule, "for" | "when" | "position"> {
  /** All others, with their templates. */
  readonly fields: readonly PositionedEntry[];
}

export interface DefinitionDocument {
  readonly kind: "definition";
  readonly name: string;
  readonly version: string;
  /** JSON Schema of the parameters. */
  readonly parameters: Readonly<Record<string, unknown>>;
  readonly parametersPosition: SourcePosition;
  readonly rules: readonly Rule[];
  readonly resources?: readonly ResourceRule[];
  /** Present if this is a vendor document, which is stored like a definition. */
  readonly providerConfig?: ProviderConfig;
  /** Present if this is a pool, which is stored like a definition. */
  readonly pool?: Pool;
  /** Present if this is a compliance rule, which is stored like a definition. */
  readonly compliance?: ComplianceRule;
  /** Present if this is a calendar, which is stored like a definition. */
  readonly calendar?: Calendar;
  readonly checks?: readonly CheckRule[] | undefined;
  readonly nested?: readonly NestedRule[];
  readonly position: SourcePosition;
  /** The whole document as JSON data, for storage. */
  readonly json: unknown;
}

/** Only `onRemove` is stored. The others act once, while no service has the instance's name. */
export interface Intents {
  readonly renamedFrom?: { readonly name: string; readonly position: SourcePosition } | undefined;
  readonly adopt?: true | undefined;
  readonly onRemove?: Removal | undefined;
  /** `onRemove: delete-object`. */
  readonly deletesObjects?: true | undefined;
}

export interface InstanceDocument extends Intents {
  readonly kind: "service";
  readonly name: string;
  readonly definition: { readonly name: string; readonly version: string | undefined };
  /** False if a refresh may leave the version that the document names. */
  readonly pinned?: boolean | undefined;
  /** For an upgrade: the digest of the definition, which only the history may have. */
  readonly storedDefinition?: string | undefined;
  /** Earlier texts of nested definitions and vendor documents, to be used instead of the newest. */
  readonly keptDocuments?: readonly UsedDocument[] | undefined;
  readonly description?: string | undefined;
  readonly team?: string | undefined;
  /** Present if this is a resource document. */
  readonly ownDefinition?: DefinitionDocument;
  readonly definitionPosition: SourcePosition;
  /** Of the definition's name where no version is written. */
  readonly versionPosition: SourcePosition;
  /** Plain data; integers are bigint. */
  readonly parameters: unknown;
  /** The same as JSON data, for storage: integers beyond 2^53 as text. */
  readonly parametersJson: unknown;
  readonly parametersSource: PositionedValue | undefined;
  readonly targets: readonly Target[];
  readonly position: SourcePosition;
}

export type ServiceDocument = DefinitionDocument | InstanceDocument;

export interface ResourceRule extends Pick<Rule, "for" | "when" | "position"> {
  readonly kind: string;
  readonly spec: PositionedValue;
  /** By family, then by path. */
  readonly native?: PositionedValue | undefined;
  /** By family. */
  readonly layout?: PositionedValue | undefined;
  readonly notation?: PositionedValue | undefined;
  /** A name, or names by family. */
  readonly providerConfigRef: PositionedValue | undefined;
  readonly exclusive?: boolean;
  readonly allRoutes?: true;
  readonly wait?: true;
}

/** An entry of a definition's `definitions`. */
export interface NestedRule extends Pick<Rule, "for" | "when" | "position"> {
  readonly definition: { readonly name: string; readonly version: string | undefined };
  readonly definitionPosition: SourcePosition;
  readonly versionPosition: SourcePosition;
  /** A map, or one expression that gives a map. */
  readonly parameters: PositionedValue | undefined;
  /** Device names and selectors, or one expression that gives them. Undefined: all targets. */
  readonly targets: PositionedValue | undefined;
}

export interface ProviderConfig {
  readonly family: string;
  readonly spec: Readonly<Record<string, unknown>>;
}
