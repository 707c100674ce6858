/** The profile field `dialect.policy`: which lines of a CLI device are filters and BGP peers. */
import { z } from "zod";
import { isRegExp } from "../../../codec/cli/grammar/word-types.ts";
import { CLAUSE_ROLES, PEER_ROLES } from "../../../codec/cli/policy-source.ts";

function lines(...groups: readonly string[]): z.ZodString {
  const hasGroups = (text: string): boolean => groups.every((name) => text.includes(`(?<${name}>`));
  return z
    .string()
    .min(1)
    .refine(isRegExp, "expected a regular expression")
    .refine(hasGroups, `expected the named groups ${groups.join(", ")}`);
}

const action = z.enum(["permit", "deny"]).exactOptional();
const command = z.string().regex(/^[ ->@-~]+$/, "expected one line of ASCII text without a question mark");

const filter = z.strictObject({
  kind: z.string().min(1).describe("The type of filter. Each type has its own namespace."),
  entry: lines("name", "action").describe("An entry of the filter."),
  uses: z.array(lines("name")).describe("Lines that refer to it."),
  prefixes: z.boolean().exactOptional().describe("Its rules are prefixes with ge and le."),
  any: z.array(z.string()).exactOptional().describe("Rules that match every route."),
  missing: action.describe("Its result if it is not defined. Default: deny."),
  empty: action.describe("Its result if it is defined without entries. Default: deny."),
  refresh: z
    .array(z.enum(["in", "out"]))
    .exactOptional()
    .describe("Directions in which an edit needs a soft refresh."),
  asClause: command.exactOptional().describe("Makes an entry of a map depend on the filter $name."),
  removal: command.exactOptional().describe("Deletes the map $name, if it would outlive its last entry."),
  clauses: z.partialRecord(z.enum(CLAUSE_ROLES), lines()).exactOptional().describe("The lines inside an entry."),
});

const refresh = z.strictObject({
  command: command.exactOptional().describe("Refreshes $peer in $family and $direction, from configuration mode."),
  range: command.exactOptional().describe("The same for the peers of a listen range, which are in $group."),
  restart: command.exactOptional().describe("Restarts the session of $peer. Warnings name it; it is never sent."),
  router: lines().exactOptional().describe("Its named groups in the router's line are further variables."),
  bindings: z.boolean().exactOptional().describe("A new or removed binding needs a refresh too."),
});

const peers = z.strictObject({
  scope: lines("router", "peer").describe("Finds the router, address family and peer of a line."),
  roles: z.partialRecord(z.enum(PEER_ROLES), lines()).describe("What a line does to its peer or router."),
  families: z.array(z.string()).exactOptional().describe("The address families that are active by default."),
  strict: z.boolean().exactOptional().describe("By default a peer without a filter exchanges no routes."),
  refresh: refresh.exactOptional(),
  hold: command.exactOptional().describe("Shuts down $peer."),
  holdNew: command.exactOptional().describe("While this line is set, new peers are shut down."),
  guard: z
    .strictObject({ entry: command, binding: command })
    .exactOptional()
    .describe("Creates the map $name, and binds it to $peer in a $direction."),
});

export const cliPolicy = z
  .strictObject({
    filters: z.array(filter),
    peers: peers.exactOptional(),
    origins: z.array(lines()).exactOptional().describe("Lines that originate routes."),
  })
  .exactOptional()
  .describe("Filters and BGP peers, for a safe order of commands.");
