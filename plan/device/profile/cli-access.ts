/** The profile field `shell.access`: how to find the lines of a CLI device that carry Tenure's session. */
import { z } from "zod";
import { isRegExp } from "../../../codec/cli/grammar/word-types.ts";

export const regExp = z.string().min(1).refine(isRegExp, "expected a regular expression");
const patterns = z.array(regExp).min(1);
const command = z.string().regex(/^[ -~]+$/, "expected one line of ASCII text");
const lookup = z.strictObject({ ipv4: command, ipv6: command, patterns });

const carrierRule = z.strictObject({
  line: regExp.describe("A line with its blocks, joined by ' > '."),
  gives: z.string().exactOptional().describe("The kind of dependency that such a line adds."),
  existing: z.boolean().exactOptional().describe("A new line of this form is harmless."),
});

export const cliAccess = z.strictObject({
  session: z
    .strictObject({ command: command.exactOptional(), patterns })
    .describe("Prints the addresses of this session. Without a command, the login message does."),
  ports: z.strictObject({ command, patterns }).describe("Prints all interfaces with their addresses."),
  route: lookup.describe("Prints the route to {address} in {vrf}."),
  table: z
    .strictObject({ size: lookup, prefixes: lookup })
    .exactOptional()
    .describe("Prints the number of routes in {vrf}, and their prefixes. Used if the source is unknown."),
  peers: z
    .record(z.string(), lookup)
    .exactOptional()
    .describe("By protocol: prints the peers that advertise {prefix} in {vrf}."),
  harmless: z.array(regExp).exactOptional().describe("Lines that never carry a session."),
  carriers: z.record(z.string(), z.array(carrierRule)).describe("The lines behind each kind of dependency."),
});

export type AccessRules = z.output<typeof cliAccess>;
export type CarrierRule = z.output<typeof carrierRule>;
