/** CommunityList and ASPathList. */
import { type Kind, named } from "./kind.ts";
import { integer, listOf, name } from "./fields.ts";
import { z } from "zod";

export const WELL_KNOWN = ["no-export", "no-advertise", "no-export-subconfed"] as const;

export function isStandardCommunity(text: string): boolean {
  return (
    WELL_KNOWN.some((each) => each === text) ||
    (/^\d+:\d+$/u.test(text) && text.split(":").every((half) => Number(half) <= 65_535))
  );
}

const COMMUNITY = `expected ASN:NUMBER, large:ASN:NUMBER:NUMBER, target:ASN:NUMBER, ${WELL_KNOWN.join(", ")}`;
const community = z
  .string(COMMUNITY)
  .refine(
    (text) =>
      !/\b0\d/u.test(text) && (isStandardCommunity(text) || /^(?:large:\d{1,10}|target)(?::\d{1,10}){2}$/u.test(text)),
    COMMUNITY,
  );
export const communities = listOf(community).min(1);

/** IOS-XE numbers some lists. */
export const listName = z.union([name, integer(1, 65_535)], "expected a name").transform(String);

const communityList = z.strictObject({
  name: listName,
  members: communities.describe(
    "List of ASN:NUMBER, large:ASN:N:N, target:ASN:NUMBER, no-export, no-advertise, no-export-subconfed.",
  ),
  match: z.enum(["all", "any"]).default("all").describe("A route needs all (default) or any of the members."),
});

const PATTERN = 'expected AS numbers with an optional .* at either end, such as "64500 .*"; or "()" for the empty path';

const asPathList = z.strictObject({
  name: listName,
  patterns: listOf(z.string(PATTERN).regex(/^(?:\(\)|\.\*|(?:\.\* )?[1-9]\d*(?: [1-9]\d*)*(?: \.\*)?)$/u, PATTERN))
    .min(1)
    .describe(
      "The whole path must match one of these: AS numbers with an optional `.*` at either end, or `()` for the empty path.",
    ),
});

export type CommunityListSpec = z.output<typeof communityList>;
export type AsPathListSpec = z.output<typeof asPathList>;

export const communityListKind: Kind<CommunityListSpec> = {
  schema: communityList,
  isFilter: true,
  lists: { members: { isWatched: true } },
  normal: (spec) => (spec.members.length > 1 ? spec : { ...spec, match: "all" }),
  identify: (spec) => named(spec.name),
};

export const asPathListKind: Kind<AsPathListSpec> = {
  schema: asPathList,
  isFilter: true,
  lists: { patterns: { isWatched: true } },
  identify: (spec) => named(spec.name),
};
