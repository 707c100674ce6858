/** A dialect is stored in the YANG module that is generated from it, so a schema is enough to read and write lines. */
import { getOrCreate } from "../../model/grouped.ts";
import type { Schema, SchemaModule } from "../../model/schema.ts";
import { GUESS_EDITION } from "./broad-secrets.ts";
import type { ExtraRead } from "./extra-reads.ts";
import { type HiddenStateRule, type HiddenStateSource, readHiddenStateRule } from "./hidden-state.ts";
import { BODY, CLI_MODULE, NUMBER, OPAQUE, type Pattern, type Slot } from "./pattern.ts";
import type { PolicySource } from "./policy-source.ts";
import { readPatterns } from "./read-patterns.ts";
import { type SecretSource, readSecretRules } from "./secret-rules.ts";
import type { Layout } from "./split-lines.ts";

export interface DialectSource extends SecretSource {
  readonly patterns?: readonly string[];
  readonly ignore?: readonly string[];
  readonly keep?: readonly string[];
  readonly blocks?: readonly { readonly start: string; readonly end?: string; readonly until?: string }[];
  readonly brackets?: readonly { readonly start: string; readonly end: string }[];
  readonly sections?: string;
  readonly separator?: string;
  readonly closingLine?: string;
  readonly continuation?: string;
  readonly depth?: number;
  readonly refused?: readonly string[];
  readonly omitted?: readonly string[];
  readonly secretCommands?: readonly { readonly line: string; readonly send: string }[];
  readonly indent?: number;
  readonly negation?: string;
  readonly reset?: string;
  readonly ordered?: boolean;
  readonly complete?: boolean;
  readonly patternOrder?: boolean;
  readonly policy?: PolicySource;
  readonly roles?: Dialect["roles"];
  readonly hiddenState?: readonly HiddenStateSource[];
  readonly reads?: readonly ExtraRead[];
  /** The daemons that ran when the module was generated. */
  readonly daemons?: readonly string[];
}

export interface Dialect extends Layout {
  readonly root: Pattern;
  readonly refused: readonly RegExp[];
  /** Words that a command may have, and that the device does not print. */
  readonly omitted: readonly RegExp[];
  /** For lines whose secret holds an option that the command takes elsewhere. */
  readonly secretCommands: readonly { readonly line: RegExp; readonly send: string }[];
  readonly indent: string;
  /** The patterns cover every line that the device prints. */
  readonly isComplete: boolean;
  readonly negation: string;
  /** The word that returns a line to its default. */
  readonly reset: string | undefined;
  readonly daemons: readonly string[];
  /** The device needs lines in the order of their patterns, whatever their author's order. */
  readonly keepsPatternOrder: boolean;
  readonly policy: PolicySource | undefined;
  /** The expressions of each role. */
  readonly roles: Readonly<Record<string, string[]>> | undefined;
  readonly hiddenState: readonly HiddenStateRule[];
  readonly reads: readonly ExtraRead[];
}

/** Throws CliTextError for an invalid pattern. */
export function readDialect(source: DialectSource): Dialect {
  const { refused = [], indent = 1, daemons = [] } = source;
  const root = cachedPatterns(source);
  return {
    ...readLayout(source),
    root,
    negation: root.negation,
    reset: source.reset,
    refused: refused.map(regExp),
    omitted: (source.omitted ?? []).map(regExp),
    secretCommands: (source.secretCommands ?? []).map(({ line, send }) => ({ line: regExp(line), send })),
    indent: " ".repeat(indent),
    isComplete: source.complete === true,
    daemons,
    keepsPatternOrder: source.patternOrder ?? true,
    policy: source.policy,
    roles: source.roles,
    hiddenState: (source.hiddenState ?? []).map(readHiddenStateRule),
    reads: source.reads ?? [],
  };
}

function readLayout(source: DialectSource): Layout {
  const { ignore = [], keep = [], blocks = [], brackets = [], sections, separator, continuation } = source;
  return {
    ignore: ignore.map(regExp),
    keep: keep.map(regExp),
    blocks: blocks.map(({ start, end, until }) => ({ start: regExp(start), end, until })),
    brackets: brackets.map(({ start, end }) => ({ start: regExp(start), end })),
    sections: sections === undefined ? undefined : regExp(sections),
    separator,
    closingLine: source.closingLine,
    continuation,
    secrets: readSecretRules(source),
  };
}

function regExp(text: string): RegExp {
  return new RegExp(text, "u");
}

const KEPT_PATTERNS = 32;
const parsed = new Map<string, Pattern>();

/** A profile and the modules of its devices have the same patterns, and a large dialect is costly to parse. */
function cachedPatterns(source: DialectSource): Pattern {
  const { patterns = [], ordered = false, negation = "no", depth, broadSecrets, secretLines, opaqueSecrets } = source;
  const settings = JSON.stringify([ordered, negation, depth, broadSecrets, secretLines, opaqueSecrets]);
  if (parsed.size > KEPT_PATTERNS) parsed.clear();
  return getOrCreate(parsed, [settings, ...patterns].join("\0"), () =>
    readPatterns(patterns, ordered, { negation, depth, secrets: readSecretRules(source) }),
  );
}

const dialects = new WeakMap<SchemaModule, Dialect>();

/** Undefined unless this is the schema of a CLI device. */
export function dialectOf(schema: Schema): Dialect | undefined {
  const module = schema.modules.get(CLI_MODULE);
  if (module === undefined || sourceText(module) === undefined) return undefined;
  return getOrCreate(dialects, module, () => readDialect(dialectSourceOf(schema) ?? {}));
}

export function dialectSourceOf({ modules }: Schema): DialectSource | undefined {
  const text = sourceText(modules.get(CLI_MODULE));
  return text === undefined ? undefined : (JSON.parse(text) as DialectSource);
}

function sourceText(module: SchemaModule | undefined): string | undefined {
  return module?.extensions.find(({ name }) => name === "dialect")?.argument;
}

const ADDRESS_TYPES = ["peer", "address", "cidr", "prefix"];
const STATUS = `container status { config false;
list interface { key name; leaf name { type string; } leaf state { type string; } }
list bgp-neighbor { key "name vrf"; leaf name { type string; } leaf vrf { type string; } leaf state { type string; }
list family { key name; leaf name { type string; } leaf accepted { type uint32; } } } }`;

export function dialectModule(source: DialectSource): string {
  const keys = [
    ...Object.keys(source).sort(),
    "start",
    "end",
    ...nestedKeys(source.policy).sort(),
    ...nestedKeys(source.hiddenState).sort(),
    ...nestedKeys(source.reads).sort(),
    ...nestedKeys(source.secretCommands).sort(),
    ...nestedKeys(source.secretLines).sort(),
    "until",
    ...Object.keys(source.roles ?? {}).sort(),
  ];
  const json = JSON.stringify(source, keys).replaceAll("'", "\\u0027");
  return [
    `module ${CLI_MODULE} { yang-version 1.1; namespace "urn:tenure:cli"; prefix cli;`,
    ...(source.broadSecrets === true ? [`reference "guess ${String(GUESS_EDITION)}";`] : []),
    "extension secret; extension dialect { argument json; }",
    `cli:dialect '${json}';`,
    ...ADDRESS_TYPES.map((name) => `typedef ${name} { type string; }`),
    ...Array.from(readDialect(source).root.children.values(), statement),
    STATUS,
    "}\n",
  ].join("\n");
}

function nestedKeys(value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, member]) => [key, ...nestedKeys(member)]);
}

function statement({ name, kind, keys, value, has, isOrdered, children, secrets }: Pattern): string {
  if (kind === "numbers") return `container ${name} { presence line; leaf-list ${NUMBER} { type uint16; } }`;
  if (kind === "leaf")
    return `leaf ${name} { ${value ? typeOf(value) : `type ${has.toggle === undefined ? "empty" : "boolean"};`} }`;
  return [
    `${kind} ${name} {`,
    kind === "list" ? `key "${keys.map((key) => key.name).join(" ")}";` : "presence line;",
    isOrdered ? "ordered-by user;" : [],
    keys.map((key) => `leaf ${key.name} { ${typeOf(key)} }`),
    value ? `leaf ${value.name} { ${typeOf(value)} mandatory ${String(value.isOptional !== true)}; }` : [],
    secrets === undefined || secrets.opaque.length === 0 ? [] : `leaf ${OPAQUE} { type string; cli:secret; }`,
    has.text === undefined ? [] : `leaf ${BODY} { type string; }`,
    Array.from(children.values(), (child) => `\n${statement(child)}`),
    "}",
  ]
    .flat()
    .join(" ");
}

function typeOf({ type, isOptional }: Slot): string {
  if (type === "secret") return "type string; cli:secret;";
  if (ADDRESS_TYPES.includes(type)) return `type ${type};`;
  if (isOptional === true) return "type string;";
  if (type.includes("|"))
    return `type enumeration { ${type
      .split("|")
      .map((word) => `enum ${word};`)
      .join(" ")} }`;
  return type === "number" ? "type uint32;" : "type string;";
}

/** The command for a line with a secret, which the device may take in other words than it prints. */
export function secretCommand({ secretCommands }: Dialect, text: string): string {
  const rule = secretCommands.find(({ line }) => line.test(text));
  return rule === undefined ? text : text.replace(rule.line, rule.send);
}
