/** Unreverted changes as text, for the terminal and the console. */
import { grouped } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { haltText } from "./halt-reasons.ts";
import type { UnrevertedView } from "./views.ts";

export interface UnrevertedGroup extends Pick<UnrevertedView, "procedure" | "plan" | "since" | "next"> {
  readonly text: string;
}

/** The devices of one step share a sentence. */
export function unrevertedGroups(views: readonly UnrevertedView[]): readonly UnrevertedGroup[] {
  return [...grouped(views, ({ plan }) => plan).values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const { procedure, plan, step, reason, since, next } = first;
    const devices = deviceRanges(group.map(({ device }) => device));
    const text = `${step} is not reverted on ${devices}: procedure ${procedure} ${haltText(reason)}`;
    return { procedure, plan, since, next, text };
  });
}
