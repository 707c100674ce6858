/**
 * Rule 3: no instance overrides another within one submission. Different values for one item, different cases of one
 * choice, and contradictory settings for one link are refused, naming every writer. A dependant writes nothing, so a
 * value that it requires and does not get is only a note.
 */
import { type Diagnostic, type DiagnosticPlace, type SourcePosition, formatPlace } from "../../../model/diagnostic.ts";
import { formatInstancePath, subtreeRoots } from "../../../model/path.ts";
import { type ParentSchemaNode, type Schema, childSchemas, isParentSchema } from "../../../model/schema.ts";
import { displayValue } from "../../../model/value.ts";
import type { Yield } from "../../compile/yield.ts";
import { chainText } from "../../nested/chain-text.ts";

export interface SubmittedYield {
  readonly device: string;
  readonly schema: Schema;
  readonly yield: Yield;
  /** Source position of the instance. */
  readonly instance: SourcePosition;
}

type Matter = "value" | "case" | "required" | "link" | "presence";

interface Claim {
  readonly by: SubmittedYield;
  /** The claim as displayed: `9000`, `case trunk`. Equal texts do not conflict. */
  readonly what: string;
}

interface Claims {
  readonly matter: Matter;
  readonly on: string;
  readonly said: readonly Claim[];
}

/** One diagnostic of code `conflict` for each item, choice or link that gets different things in one submission. */
export function conflictsOf(yields: readonly SubmittedYield[]): readonly Diagnostic[] {
  const claims = new Map<string, Claims & { readonly said: Claim[] }>();
  const claim = (matter: Matter, on: string, what: string, by: SubmittedYield): void => {
    // The link settings of one instance cannot conflict with those of another.
    const key = `${matter} ${matter === "link" || matter === "required" ? by.yield.service : ""} ${on}`;
    const all = claims.get(key);
    if (all === undefined) claims.set(key, { matter, on, said: [{ by, what }] });
    else all.said.push({ by, what });
  };
  // Exclusive lists are checked on the draft, which knows their entries.
  const stated = yields.filter((by) => by.yield.exclusive === undefined && by.yield.implied !== true);
  const absent = new Set(stated.filter((by) => by.yield.absent).map((by) => `${by.device} ${by.yield.text}`));
  for (const by of stated) {
    const { relation, text, value, onRemove, scope } = by.yield;
    const on = `${by.device} ${text}`;
    if (by.yield.absent === true) {
      claim("presence", on, "absent", by);
      continue;
    }
    for (const root of absent.size === 0 ? [] : subtreeRoots(text))
      if (absent.has(`${by.device} ${root}`)) claim("presence", `${by.device} ${root}`, "present", by);
    if (relation === "depends") {
      if (value !== undefined) claim("required", on, displayValue(value), by);
      continue;
    }
    if (value !== undefined) claim("value", on, displayValue(value), by);
    claim("link", `onRemove of ${on}`, onRemove, by);
    if (scope !== undefined) claim("link", `scope of ${on}`, scope, by);
    for (const each of casesOf(by)) claim("case", each.on, each.what, by);
  }
  return [...claims.values()]
    .filter(({ said }) => said.some((each) => each.what !== said[0]?.what))
    .map(({ said, ...rest }) => conflict({ ...rest, said: distinct(said) }));
}

/** The case that this rule output selects in each choice along its path. */
function casesOf({
  device,
  schema,
  yield: { path },
}: SubmittedYield): readonly { readonly on: string; readonly what: string }[] {
  const found: { on: string; what: string }[] = [];
  let parent: ParentSchemaNode | undefined;
  for (const [index, segment] of path.entries()) {
    const node = childSchemas(schema, parent).get(`${segment.module}:${segment.name}`);
    for (const membership of node?.cases ?? [])
      found.push({
        on: `${device} ${formatInstancePath(path.slice(0, index))} choice ${membership.choice}`,
        what: `case ${membership.case}`,
      });
    parent = node !== undefined && isParentSchema(node) ? node : undefined;
  }
  return found;
}

/** Repeated claims from one position (a rule with `for`) are listed once. */
function distinct(said: readonly Claim[]): readonly Claim[] {
  const seen = new Map<string, Claim>();
  for (const each of said) {
    const key = JSON.stringify([each.by.yield.service, each.what, each.by.yield.writer, each.by.yield.chain?.steps]);
    if (!seen.has(key)) seen.set(key, each);
  }
  return [...seen.values()];
}

const PHRASES: Readonly<Record<Matter, { readonly verb: string; readonly gets: string }>> = {
  value: { verb: "writes", gets: "gets different values" },
  case: { verb: "writes", gets: "gets different cases" },
  required: { verb: "needs", gets: "is required with different values" },
  presence: { verb: "requires it", gets: "is both present and absent" },
  link: { verb: "says", gets: "has conflicting settings" },
};

function conflict({ matter, on, said }: Claims): Diagnostic {
  const { verb, gets } = PHRASES[matter];
  const writers = said.map(({ by, what }) => {
    const { service, chain } = by.yield;
    const places = placesOf(by).map(formatPlace);
    const where = `${places.slice(0, -1).join(" from ")}, instance ${places.at(-1) ?? ""}`;
    return `${service}${chain ? ` in ${chainText(chain.definitions)}` : ""} ${verb} ${what} (${where})`;
  });
  return {
    code: "conflict",
    severity: "error",
    message: `${on} ${gets} in one submission: ${writers.join(", ")}`,
    places: said.flatMap(({ by }) => placesOf(by)),
    expected: matter === "value" ? "one value, or one writer" : "one of them",
    remedy: resolution(matter, [...new Set(said.map(({ by }) => by.yield.service))]),
  };
}

/** What a submission without the conflict would look like. */
function resolution(matter: Matter, [first = "", ...others]: readonly string[]): string {
  if (others.length === 0) return `remove one of the rules of ${first}, or make them exclusive with \`when\``;
  const names = others.join(" and ");
  if (matter === "presence") return `change the rule of ${first}, or that of ${names}`;
  return matter === "case"
    ? `use the same case in ${first} and ${names}, or submit them separately; the later case then replaces the earlier`
    : `let ${first} own it and ${names} depend on it (relation: depends), use the same value, or submit them separately; the later value then overrides the earlier`;
}

function placesOf(by: SubmittedYield): readonly DiagnosticPlace[] {
  return [by.yield.writer, ...(by.yield.chain?.steps ?? []), by.instance].map((position) => ({
    kind: "source",
    position,
  }));
}
