/** Reads `kind: pool`. */
import type { z } from "zod";
import { type PositionedValue, positionAt } from "../../codec/yaml/read-yaml.ts";
import { type Result, allOk, failure, mapOk, ok, sourceError } from "../../model/diagnostic.ts";
import type { FieldPath } from "../../model/document-fields.ts";
import { bitsOf, formatPrefix, networkOf, parsePrefix } from "../addresses/address.ts";
import type { poolSchema } from "../documents/document-schema.ts";
import type { DefinitionDocument } from "../documents/document-types.ts";
import { emptyDefinition } from "../resources/resource-documents.ts";
import { type Extent, POOL_PREFIX, countOf, excluding, prefixExtent, rangeExtent, versionOf } from "./extent.ts";
import { pathSyntaxErrors } from "./in-use.ts";
import { type Span, overlaps, rangeOf } from "./span.ts";

type PoolData = z.output<typeof poolSchema>;

export function poolDefinition(value: PositionedValue, data: PoolData): Result<DefinitionDocument> {
  const inUse = (data.inUse ?? []).map((path, index) => ({ path, position: positionAt(value, ["inUse", index]) }));
  const whole = extentOf(value, data);
  const read = whole.kind === "ok" ? withoutExcluded(whole.value, value, data) : whole;
  const errors = inUse.flatMap(pathSyntaxErrors);
  if (errors.length > 0) return failure([...(read.kind === "error" ? read.diagnostics : []), ...errors]);
  const position = positionAt(value, [data.range === undefined ? "prefix" : "range"]);
  return mapOk(read, (extent) => ({
    ...emptyDefinition(value),
    name: POOL_PREFIX + data.name,
    version: versionOf(extent),
    pool: { name: data.name, extent, space: data.space, inUse, allowExisting: data.allowExisting, position },
  }));
}

function extentOf(value: PositionedValue, { range, prefix, length }: PoolData): Result<Extent> {
  const wrong = (field: readonly string[], message: string, expected: string): Result<never> =>
    failure([sourceError("document-field", message, positionAt(value, field), expected)]);
  const forms = "range: { from, to } for numbers, or prefix and length for addresses";
  if (range !== undefined) {
    if (prefix !== undefined || length !== undefined)
      return wrong([prefix === undefined ? "length" : "prefix"], "a pool with a range has no prefix or length", forms);
    const { from, to } = range;
    if (from > to) return wrong(["range", "to"], "the range ends before it starts", `${String(from)} or more`);
    return ok(rangeExtent(from, to));
  }
  if (prefix === undefined) return wrong([], "a pool needs a range or a prefix", forms);
  const whole = parsePrefix(prefix);
  if (whole === undefined)
    return wrong(["prefix"], `${prefix} is not a prefix`, "a prefix such as 192.0.2.0/24 or 2001:db8::/48");
  const network = formatPrefix(networkOf(whole));
  if (network !== formatPrefix(whole)) return wrong(["prefix"], `${prefix} has host bits`, network);
  const lengths = `a length from ${String(whole.length)} to ${String(bitsOf(whole.version))}`;
  if (length === undefined) return wrong(["prefix"], "a prefix pool needs the length of its values", lengths);
  if (length < whole.length || length > bitsOf(whole.version))
    return wrong(["length"], `${network} has no subnets of length ${String(length)}`, lengths);
  return ok(prefixExtent(whole, Number(length)));
}

function withoutExcluded(whole: Extent, value: PositionedValue, { exclude = [] }: PoolData): Result<Extent> {
  const wrong = (field: FieldPath, message: string, expected: string): Result<never> =>
    failure([sourceError("document-field", message, positionAt(value, field), expected)]);
  const forms =
    whole.space === "number" ? "a number, or a range FIRST-LAST" : "an address, a prefix, or a range FIRST-LAST";
  const spans = allOk(
    exclude.map(String).map((text, index): Result<Span> => {
      const span = rangeOf(text);
      if (span === undefined) return wrong(["exclude", index], `${text} is not a value or a range`, forms);
      return overlaps(span, whole)
        ? ok(span)
        : wrong(["exclude", index], `${text} is not in the pool`, `a part of ${versionOf(whole)}`);
    }),
  );
  if (spans.kind === "error") return spans;
  const extent = excluding(whole, spans.value);
  return countOf(extent) > 0n ? ok(extent) : wrong(["exclude"], "every value is excluded", "at least one free value");
}
