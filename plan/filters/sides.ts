/** The two configurations of a change. */

export const SIDES = ["before", "after"] as const;
export type Side = (typeof SIDES)[number];
export type Sides<Value> = Readonly<Record<Side, Value>>;

export function onSides<Value>(valueOn: (side: Side) => Value): Sides<Value> {
  return { before: valueOn("before"), after: valueOn("after") };
}

/** Of a filter that exists on at least one side. */
export function existenceEvent({ before, after }: Sides<boolean>): "created" | "deleted" | undefined {
  if (!before) return "created";
  return after ? undefined : "deleted";
}

/** Of the filters at one place, by name. */
export function attachmentEvent({ before, after }: Sides<string | undefined>): string | undefined {
  if (before === after) return undefined;
  if (before === undefined) return "attached";
  return after === undefined ? "detached" : `replaces ${before}`;
}
