/** The `checks` of a service definition, as written. Their fields are validated once their expressions are evaluated. */
import { z } from "zod";
import { CHECK_NAMES } from "./check-spec.ts";

const template = z.string().min(1).optional();

export const checkRuleShape = {
  check: z.enum(CHECK_NAMES),
  name: template.describe("interface: its name."),
  address: template.describe("bgp-peer, bgp-prefixes, ping: its address."),
  vrf: template.describe("bgp-peer, bgp-prefixes, ping: its VRF."),
  source: template.describe("ping: an address of the device."),
  percent: z
    .union([z.number(), z.string()])
    .optional()
    .describe("bgp-prefixes: share of its accepted prefixes that a session must keep."),
  state: template.describe("interface, bgp-peer: up (default) or down."),
  except: z
    .union([z.string(), z.array(z.string())])
    .optional()
    .describe("interfaces, bgp, bgp-prefixes: those that may go down."),
  path: template.describe("path: operational data; `${..}` in quoted key values only."),
  condition: template.describe("path: CEL over `value` and `before`; `${..}` is inserted as a literal."),
  delay: template.describe("Wait before the first read."),
  settle: template.describe("Time that the check has to pass after the delay."),
  hold: template.describe("Time after the write for which a check that passed before it must keep passing."),
};
