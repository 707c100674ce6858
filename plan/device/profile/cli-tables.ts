/** The show commands from which the state tables of a CLI device are read. */
import { z } from "zod";
import { isRegExp } from "../../../codec/cli/grammar/word-types.ts";

const regExp = z.string().min(1).refine(isRegExp, "expected a regular expression");
const command = z.string().regex(/^[ -~]+$/, "expected one line of ASCII text");

const outputRule = {
  patterns: z.array(regExp).min(1),
  ignore: z.array(regExp).exactOptional().describe("Headings, and messages that the protocol is not running."),
};

export const statusRule = z.strictObject({
  command,
  followUps: z
    .array(z.strictObject({ each: regExp, command }))
    .exactOptional()
    .describe("Commands for each match in the first output, with its named groups. The patterns also read theirs."),
  ...outputRule,
});
export type StatusRule = z.output<typeof statusRule>;

const tableRule = z.strictObject({
  ...statusRule.shape,
  strict: z.boolean().exactOptional().describe("Every line that is not ignored must match a pattern."),
  family: z.string().exactOptional().describe("The address family, if the output does not name it."),
});
export type TableRule = z.output<typeof tableRule>;

export const cliTables = z
  .partialRecord(z.enum(["bgp-received", "bgp-sent", "ospf", "isis", "lldp", "routes"]), z.array(tableRule))
  .exactOptional()
  .describe("The commands for state before and after a change, by table.");

const byFamily = { ipv4: command, ipv6: command };

const scopedCommands = z.strictObject({
  ...byFamily,
  inVrf: z.strictObject(byFamily).exactOptional().describe("The commands outside the default VRF, if they differ."),
});
export type ScopedCommands = z.output<typeof scopedCommands>;

const listingRule = scopedCommands.extend(outputRule);
export type ListingRule = z.output<typeof listingRule>;

const countRule = scopedCommands.extend({ patterns: outputRule.patterns });
export type CountRule = z.output<typeof countRule>;

export const cliPrefixes = z.strictObject({
  routes: listingRule.describe("Prints the routing table of {vrf}."),
  route: listingRule.describe("Prints the route {prefix}, which is also given as {address} and {mask}."),
  received: listingRule.describe("Prints the prefixes accepted from {peer}."),
  sent: listingRule.describe("Prints the prefixes advertised to {peer}."),
  bgp: listingRule.exactOptional().describe("Prints the BGP table of {vrf}. The group best marks a best path."),
  prePolicy: listingRule
    .extend({ count: countRule.describe("Prints their number.") })
    .exactOptional()
    .describe("Prints the prefixes received from {peer}, including those that the policy rejects."),
  protocols: z.record(z.string(), z.string()).exactOptional().describe("The protocol for each code of a route."),
});
export type PrefixRules = z.output<typeof cliPrefixes>;
