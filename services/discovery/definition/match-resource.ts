/** Finds the objects of a device that a resource of a definition could have produced. */
import type { PositionedValue } from "../../../codec/yaml/read-yaml.ts";
import { entriesOf } from "../document-text.ts";
import type { ReadObject } from "../resource-candidates.ts";
import { type Bindings, type PatternReader, type Unknown, matchPattern, unknownsOf } from "./patterns.ts";
import { type Table, distinct, unified } from "./tables.ts";

interface SpecPattern {
  readonly unknowns: readonly Unknown[];
  readonly match: (value: unknown) => Bindings | undefined;
}

export function resourceTable(spec: PositionedValue, reader: PatternReader, objects: readonly ReadObject[]): Table {
  const { unknowns, match } = specPattern(spec, reader);
  const rows = objects.flatMap((object) => {
    const bindings = match(object.spec);
    return bindings === undefined ? [] : [{ bindings, nodes: object.nodes }];
  });
  return distinct({ unknowns: [...new Set(unknowns)], rows });
}

/** A list has several notations, so one without parameters is left to the proof. */
function specPattern(data: PositionedValue, reader: PatternReader): SpecPattern {
  if (data.kind === "scalar") {
    const pattern = reader.read(String(data.value));
    return {
      unknowns: unknownsOf(pattern),
      match: (value) => (value === undefined ? undefined : matchPattern(pattern, value)),
    };
  }
  const members = (
    data.kind === "map" ? data.entries : data.items.map((value, at) => ({ key: String(at), value }))
  ).map(({ key, value }) => ({ key, ...specPattern(value, reader) }));
  const unknowns = members.flatMap((member) => member.unknowns);
  if (data.kind === "sequence" && unknowns.length === 0) return { unknowns, match: () => new Map() };
  return {
    unknowns,
    match: (value) => {
      const given = new Map(entriesOf(value));
      return members.reduce<Bindings | undefined>(
        (found, { key, match }) => found && unified(found, match(given.get(key))),
        new Map(),
      );
    },
  };
}
