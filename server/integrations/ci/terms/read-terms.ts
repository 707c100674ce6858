/** Reads the terms of a pull request from its description. The result depends only on that and the team's zone. */
import { fieldProblems, keyPositionAt } from "../../../../codec/yaml/document-fields.ts";
import { type PositionedValue, jsonData, readYamlDocument } from "../../../../codec/yaml/read-yaml.ts";
import { type StatedTerms, statedTerms, termName } from "../../../../contract/api/ci/terms.ts";
import { type Diagnostic, type Result, failure, ok, sourceError } from "../../../../model/diagnostic.ts";
import type { FieldPath } from "../../../../model/document-fields.ts";
import { PLAIN_MESSAGES } from "../../../../model/field-messages.ts";
import { LATEST_TIME } from "../../../../plan/approval/approval-window.ts";
import { jsonDigest } from "../../../base/json-digest.ts";
import { SOURCE, termsBlock } from "./terms-block.ts";
import { isZone } from "../../../../services/documents/calendars/local-time.ts";
import { hasOffset, windowTime } from "./window-time.ts";
import { DEFAULT_ZONE } from "../../../../plan/text/time-text.ts";

/** Epoch milliseconds. */
export interface StatedWindow {
  readonly at: number;
  readonly until: number;
}

export interface Terms {
  readonly stated: StatedTerms;
  readonly window: StatedWindow | undefined;
  /** The same for every layout of the same terms. */
  readonly digest: string;
  readonly document: PositionedValue;
}

/** Undefined if the description states nothing. */
export function readTerms(description = "", teamZone = DEFAULT_ZONE): Result<Terms | undefined> {
  const block = termsBlock(description);
  if (block.kind === "error") return block;
  if (block.value === undefined || !/^\s*[^\s#]/mu.test(block.value)) return ok(undefined);
  const read = readYamlDocument(SOURCE, block.value);
  if (read.kind === "error") return read;
  const document = read.value;
  const parsed = statedTerms.safeParse(withoutShortForms(jsonData(document)), PLAIN_MESSAGES);
  if (!parsed.success)
    return failure(
      fieldProblems(document, parsed.error).map(({ issue, message, position }) => ({
        ...sourceError("terms-field", message, position),
        ...(issue.code === "unrecognized_keys" && issue.path.length === 0 && { expected: termName.options.join(", ") }),
      })),
    );
  const stated = withZone(parsed.data, teamZone);
  const window = readWindow(document, stated);
  if (window.kind === "error") return window;
  return ok({ stated, window: window.value, digest: jsonDigest(stated), document });
}

export function termProblem(document: PositionedValue, path: FieldPath, problem: string): Diagnostic {
  return sourceError("terms-field", `${path.join(".")}: ${problem}`, keyPositionAt(document, path));
}

/** `checks: [bgp]` is short for `checks: [{ check: bgp }]`, and `canary: r1` for `canary: [r1]`; so is `witness: r1`. */
function withoutShortForms(data: unknown): unknown {
  if (!isMap(data)) return data;
  const { checks, rollout, witness } = data;
  const long = { ...data };
  if (typeof witness === "string") long["witness"] = [witness];
  if (Array.isArray(checks)) long["checks"] = checks.map((check: unknown) => (isMap(check) ? check : { check }));
  if (isMap(rollout) && typeof rollout["canary"] === "string" && !/^-?\d+$|%$/u.test(rollout["canary"]))
    long["rollout"] = { ...rollout, canary: [rollout["canary"]] };
  return long;
}

/** The zone becomes part of the terms, and so of their digest. A team that has set none must state it. */
function withZone(stated: StatedTerms, teamZone: string): StatedTerms {
  const { window } = stated;
  if (window === undefined || window.zone !== undefined || teamZone === DEFAULT_ZONE) return stated;
  return hasOffset(window.from) && hasOffset(window.until)
    ? stated
    : { ...stated, window: { ...window, zone: teamZone } };
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function readWindow(document: PositionedValue, { window }: StatedTerms): Result<StatedWindow | undefined> {
  if (window === undefined) return ok(undefined);
  const refuse = (key: string, problem: string): Result<never> =>
    failure([termProblem(document, ["window", key], problem)]);
  const { zone } = window;
  if (zone !== undefined && !isZone(zone))
    return refuse("zone", `unknown time zone ${zone}; expected UTC or a name such as Europe/Berlin`);
  const at = windowTime(window.from, zone);
  if (typeof at === "string") return refuse("from", at);
  const until = windowTime(window.until, zone);
  if (typeof until === "string") return refuse("until", until);
  if (until <= at) return refuse("until", "must be later than window.from");
  return until < LATEST_TIME ? ok({ at, until }) : refuse("until", "is too far in the future");
}
