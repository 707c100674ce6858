/** Passes large JSON data between threads. Received as one message, it would block the event loop while it is copied. */
import { breathe } from "./in-turns.ts";

export interface Pieces {
  /** The value with its long arrays empty. */
  readonly value: unknown;
  /** Each has one of those arrays, and the JSON of its next elements. */
  readonly parts: readonly { readonly array: unknown[]; readonly json: string }[];
}

const ELEMENTS = 2000;

export function toPieces(data: unknown): Pieces {
  const parts: Pieces["parts"][number][] = [];
  function hollow(value: unknown): unknown {
    if (typeof value !== "object" || value === null) return value;
    if (!Array.isArray(value))
      return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, hollow(each)]));
    if (value.length <= ELEMENTS) return value.map(hollow);
    const array: unknown[] = [];
    for (let at = 0; at < value.length; at += ELEMENTS)
      parts.push({ array, json: JSON.stringify(value.slice(at, at + ELEMENTS)) });
    return array;
  }
  return { value: hollow(data), parts };
}

export async function fromPieces({ value, parts }: Pieces): Promise<unknown> {
  for (const { array, json } of parts) {
    await breathe();
    array.push(...(JSON.parse(json) as unknown[]));
  }
  return value;
}
