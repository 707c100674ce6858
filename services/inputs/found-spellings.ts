/** An older release stored `0x8100` as 33024. The nodes that the instance set still show how it was written. */
import { usualSpelling } from "../../codec/yaml/positioned-value.ts";
import { grouped } from "../../model/grouped.ts";
import type { ServiceLink, ServiceState } from "../desired-state.ts";
import { entriesOf } from "../discovery/document-text.ts";
import { isResource } from "./stored-text.ts";

const WORD = /\+?[\dA-Za-z]+/gu;

/** A number or boolean gets a spelling if its nodes have that one and no other. */
export function withFoundSpellings(service: ServiceState, links: readonly ServiceLink[]): ServiceState {
  if (isResource(service) || service.details?.spellings !== undefined) return service;
  const texts = links.map(({ path, value }) => `${path} ${value?.kind === "plain" ? value.text : ""}`);
  const words = grouped([...new Set(texts.flatMap((text) => text.match(WORD) ?? []))], usualSpelling);
  const found = (value: unknown, path: readonly (string | number)[]): (readonly [string, string])[] => {
    if (Array.isArray(value)) return value.flatMap((item, index) => found(item, [...path, index]));
    if (typeof value !== "number" && typeof value !== "boolean")
      return entriesOf(value).flatMap(([key, each]) => found(each, [...path, key]));
    const [word, other] = words.get(String(value)) ?? [];
    return word === undefined || word === String(value) || other !== undefined ? [] : [[JSON.stringify(path), word]];
  };
  const spellings = Object.fromEntries(found(JSON.parse(service.parameters), []));
  return { ...service, details: { ...service.details, spellings } };
}
