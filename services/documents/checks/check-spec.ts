/** Health checks as users write them: in a check file, a service definition or an API request. */
import { z } from "zod";
import { parseDuration } from "../../../model/duration.ts";
import { GAIN_FORMS, STATEMENT_FORMS, isStatement } from "../../../plan/state/stated-losses.ts";
import { readCondition } from "../../compile/condition.ts";

/** Undefined unless the text is a duration; unlike other durations, it may be `0s`. */
export function durationSeconds(text: string): number | undefined {
  const milliseconds = text === "0s" ? 0 : parseDuration(text);
  return milliseconds === undefined ? undefined : milliseconds / 1000;
}

const DURATION = "expected a duration such as 0s, 30s or 2m";
const duration = z.string(DURATION).refine((text) => durationSeconds(text) !== undefined, DURATION);
const text = (max: number): z.ZodString =>
  z
    .string()
    .min(1)
    .max(max)
    .regex(/^[^\p{Cs}\p{Noncharacter_Code_Point}]*$/u, "expected valid Unicode");
const name = text(255);
const address = z.union([z.ipv4(), z.ipv6()], "expected an IPv4 or IPv6 address");
const except = z.array(name).max(100).exactOptional();
const PERCENT = "expected a whole number from 1 to 100";
const state = z.enum(["up", "down"]).exactOptional().describe("Default: up.");

const PREFIX = "expected a prefix such as 192.0.2.0/24 or 192.0.2.0/24@VRF";
const cidr = z.union([z.cidrv4(), z.cidrv6()]);
const prefix = name.refine((each) => cidr.safeParse(each.replace(/@.+/su, "")).success, PREFIX);
const TOLERANCE = "expected a whole number from 0 to 100";

export const expectLossSchema = z
  .array(text(100).refine(isStatement, `expected ${STATEMENT_FORMS}`))
  .min(1)
  .max(100)
  .describe("The prefixes, peers, ports, VLANs, VRFs and filters whose loss is intended.");

export const expectGainSchema = z
  .array(text(100).refine(isStatement, `expected ${GAIN_FORMS}`))
  .min(1)
  .max(100)
  .describe("The prefixes that may be newly advertised to external peers, and the peers that may be sent any.");

/** The fields of a state check for a table whose prefixes are not listed. */
export const countFields = {
  prefixes: z
    .array(prefix)
    .min(1)
    .max(50)
    .exactOptional()
    .describe("Prefixes that must keep their route, even in a table that is too large to list."),
  tolerance: z
    .int(TOLERANCE)
    .min(0, TOLERANCE)
    .max(100, TOLERANCE)
    .exactOptional()
    .describe("The percentage by which a count may fall, where prefixes are not listed. Default: 5."),
};

const condition = text(1000).superRefine((expression, context) => {
  const read = readCondition(expression);
  if (typeof read === "function") return;
  context.addIssue(read.expected === undefined ? read.message : `${read.message}; expected ${read.expected}`);
});

const common = {
  delay: duration
    .exactOptional()
    .describe("Wait before the first read. Default: 10s for interfaces, bgp and state, else 0s."),
  settle: duration.exactOptional().describe("Time that the check has to pass after the delay. Default: 60s."),
  hold: duration
    .exactOptional()
    .describe(
      "Time after the write for which a check that passed before it must keep passing. Default: 10s; 45s for state.",
    ),
  devices: z
    .array(name)
    .min(1)
    .max(100)
    .exactOptional()
    .describe("Names or selectors. Default: all devices of the plan."),
};

export const checkTimingSchema = z
  .strictObject({ delay: duration.exactOptional(), settle: duration.exactOptional(), hold: duration.exactOptional() })
  .describe("The times of the default state check. With `hold`, it does not wait for evidence.");

/** Those that a service may state. */
export const CHECK_NAMES = [
  "interfaces",
  "bgp",
  "resources",
  "interface",
  "bgp-peer",
  "bgp-prefixes",
  "ping",
  "path",
] as const;

/** For a ping: one word that starts no option, filter or comment. */
export const VRF_NAME = /^\w[\w.:-]{0,63}$/u;

export const checkSpecSchema = z.discriminatedUnion(
  "check",
  [
    z.strictObject({ check: z.enum(["interfaces", "bgp"]), except, ...common }),
    z.strictObject({ check: z.literal("resources"), ...common }),
    z.strictObject({ check: z.literal("interface"), name, state, ...common }),
    z.strictObject({
      check: z.literal("bgp-peer"),
      address,
      vrf: name.exactOptional(),
      state,
      ...common,
    }),
    z
      .strictObject({
        check: z.literal("bgp-prefixes"),
        percent: z
          .int(PERCENT)
          .min(1, PERCENT)
          .max(100, PERCENT)
          .describe("Share of its accepted prefixes that a session must keep."),
        address: address.exactOptional().describe("Default: every session that is established before the change."),
        vrf: name.exactOptional(),
        except,
        ...common,
      })
      .refine((spec) => spec.vrf === undefined || spec.address !== undefined, "vrf needs an address")
      .refine((spec) => spec.except === undefined || spec.address === undefined, "give either address or except"),
    z.strictObject({
      check: z.literal("ping"),
      address,
      vrf: z.string().regex(VRF_NAME, "expected the name of a VRF").exactOptional(),
      source: address.exactOptional().describe("An address of the device."),
      ...common,
    }),
    z.strictObject({ check: z.literal("path"), path: text(1000), condition, ...common }),
    z.strictObject({
      check: z.literal("state"),
      onLoss: z.enum(["undo", "report"]).exactOptional().describe("Default: undo."),
      witnesses: z
        .array(name)
        .min(1)
        .max(20)
        .exactOptional()
        .describe("Names or selectors of further devices to compare."),
      except,
      ...countFields,
      ...common,
    }),
  ],
  `expected check: ${CHECK_NAMES.join(" | ")} | state`,
);

type ReadonlyFields<T> = { readonly [Key in keyof T]: Readonly<T[Key]> };
export type CheckSpec = ReadonlyFields<z.output<typeof checkSpecSchema>>;

/** The checks of a request travel in workflow inputs. */
const MAX_CHARACTERS = 8_000;

export const checkListSchema = z
  .array(checkSpecSchema)
  .refine(
    (checks) => JSON.stringify(checks).length <= MAX_CHARACTERS,
    `the checks exceed ${String(MAX_CHARACTERS)} characters; omit list keys to cover many entries, or state them in a service`,
  );
