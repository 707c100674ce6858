/** Reads the `definitions` of a definition document that matches its schema. */
import type { z } from "zod";
import { valueAt } from "../../codec/yaml/document-fields.ts";
import type { PositionedValue } from "../../codec/yaml/positioned-value.ts";
import { positionAt } from "../../codec/yaml/read-yaml.ts";
import { formatLabels } from "../../model/device-metadata.ts";
import type { definitionSchema } from "../documents/document-schema.ts";
import type { NestedRule } from "../documents/document-types.ts";
import { roundsOf } from "../documents/round-fields.ts";
import { typedParameters } from "./parameter-annotation.ts";

type NestedFields = NonNullable<z.output<typeof definitionSchema>["definitions"]>[number];

export function nestedRuleOf(entry: PositionedValue, data: NestedFields): NestedRule {
  return {
    definition: { name: data.definition, version: data.version },
    definitionPosition: positionAt(entry, ["definition"]),
    versionPosition: positionAt(entry, [data.version === undefined ? "definition" : "version"]),
    parameters: typedParameters(entry),
    targets: targetsOf(entry, data),
    ...roundsOf(data, entry, []),
  };
}

function targetsOf(entry: PositionedValue, { targets }: NestedFields): PositionedValue | undefined {
  if (typeof targets !== "object" || Array.isArray(targets)) return valueAt(entry, ["targets"]);
  const value = typeof targets.selector === "string" ? targets.selector : formatLabels(targets.selector);
  return { kind: "scalar", position: positionAt(entry, ["targets", "selector"]), value };
}
