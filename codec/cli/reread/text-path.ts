/**
 * A path may name a line by its text even if the line has a pattern, so that a new pattern breaks no path:
 *
 *     /interface[name='e1']/line[text='ip pim drpriority 5']   is   /interface[name='e1']/ip-pim-drpriority = 5
 */
import type { InstancePath, PathSegment } from "../../../model/path.ts";
import type { Schema } from "../../../model/schema.ts";
import { dialectOf } from "../dialect.ts";
import { type Match, type Step, matchLine, wordsOf } from "../match-line.ts";
import { BODY, CLI_MODULE, type Pattern, UNMATCHED } from "../pattern.ts";
import { type PlacedLine, placeStep, topOf } from "./placed-line.ts";

/** The leaf that holds the end of an unmatched line. */
const SECRET = "secret";

interface NamedStep {
  readonly segment: PathSegment;
  readonly step: Step;
  /** Set if the path gave its text. */
  readonly match?: Match;
}

export interface NamedLine extends PlacedLine {
  readonly match: Match | undefined;
}

export interface NamedPath {
  /** The lines and groups along the path, outermost first. */
  readonly lines: readonly NamedLine[];
  readonly path: InstancePath;
}

/** Undefined unless the path names a line by its text that the dialect keeps elsewhere. */
export function namedPath(schema: Schema, path: InstancePath): NamedPath | undefined {
  const dialect = path.some(isTextStep) ? dialectOf(schema) : undefined;
  const named = dialect && namedSteps(dialect.root, path);
  if (dialect === undefined || named === undefined) return undefined;
  const lines: NamedLine[] = [];
  for (const { step, match } of named.steps)
    lines.push({ ...placeStep(lines.at(-1) ?? topOf({ schema, dialect }), step), match });
  return { lines, path: [...(lines.at(-1)?.path ?? []), ...named.rest] };
}

/** The same for a path of a profile, whose other steps may omit keys. */
export function namedPattern(root: Pattern, path: InstancePath): InstancePath | undefined {
  const named = namedSteps(root, path);
  return named && [...named.steps.map(({ segment }) => segment), ...named.rest];
}

function isTextStep({ kind, module, name }: PathSegment): boolean {
  return kind === "entry" && module === CLI_MODULE && name === UNMATCHED;
}

function namedSteps(
  root: Pattern,
  path: InstancePath,
): { readonly steps: readonly NamedStep[]; readonly rest: InstancePath } | undefined {
  const steps: NamedStep[] = [];
  let rest: InstancePath = [];
  for (const [at, segment] of path.entries()) {
    const parent = steps.at(-1)?.step.pattern ?? root;
    const pattern = parent.children.get(segment.name);
    const keys = segment.kind === "entry" ? segment.keys.map(({ value }) => value) : [];
    if (pattern === undefined || (pattern.name === UNMATCHED && keys.length === 0)) {
      rest = segment.name === SECRET ? valueSegments(parent) : path.slice(at);
      break;
    }
    const match = isTextStep(segment) ? matchText(parent, keys[0] ?? "", path[at + 1]?.name) : undefined;
    if (match === undefined) steps.push({ segment, step: { pattern, keys, value: undefined } });
    else steps.push(...match.groups.map(withSegment), { ...withSegment(match.step), match });
  }
  return steps.some(({ match }) => match !== undefined) ? { steps, rest } : undefined;
}

/** The text of an unmatched line lacks its secret and its body. `next` is the name of the path's next step. */
function matchText(parent: Pattern, text: string, next: string | undefined): Match | undefined {
  const options = { absence: "declared", hasChildren: next === UNMATCHED } as const;
  const isNamed = (match: Match | undefined): match is Match => (match?.step.pattern.name ?? UNMATCHED) !== UNMATCHED;
  const plain = matchLine(parent, wordsOf(text), { ...options, hasBody: next === BODY });
  if (isNamed(plain) && next !== SECRET) return plain;
  const withBody = matchLine(parent, wordsOf(text), { ...options, hasBody: true });
  if (isNamed(withBody)) return withBody;
  const withSecret = matchLine(parent, wordsOf(`${text} ${SECRET}`), options);
  if (isNamed(withSecret) && withSecret.step.pattern.value?.type === "secret")
    return { ...withSecret, step: { ...withSecret.step, value: undefined } };
  return plain?.groups.length === 0 ? undefined : plain;
}

function withSegment(step: Step): NamedStep {
  const { name, keys: slots } = step.pattern;
  const keys = slots.map((slot, at) => ({ name: slot.name, value: step.keys[at] ?? "" }));
  const node = { module: CLI_MODULE, name };
  return { step, segment: keys.length === 0 ? { ...node, kind: "node" } : { ...node, kind: "entry", keys } };
}

function valueSegments({ kind, value }: Pattern): InstancePath {
  return kind === "leaf" || value === undefined ? [] : [{ kind: "node", module: CLI_MODULE, name: value.name }];
}
