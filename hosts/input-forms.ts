/**
 * The form of the site compiler's inputs. These forms exist to blame an error on its field: the contract's own schemas,
 * where they are at hand, have the last word (`contract-schemas.ts`), and the forms refuse nothing that those accept.
 */
import { z } from "zod";

const words = z.string();
const someWords = z.string().min(1, "a non-empty string");
const identifier = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,63}$/, "expected lower-case letters, digits and hyphens, at most 64, no hyphen first");
export const hostName = z
  .string()
  .regex(
    /^[a-z0-9][a-z0-9._-]{0,63}$/,
    "expected a host's name: lower-case letters, digits, `.`, `_` and `-`, at most 64",
  );
const upperSnake = /^[A-Z][A-Z0-9_]*$/;
const wholeNumber = z.number().refine(Number.isInteger, "a whole number");
const argv = z.array(words).min(1, "a program and its arguments, as a list");

const TOKEN_KINDS = ["service", "port", "path", "class", "package", "device", "network", "secret"] as const;
const token = z
  .string()
  .regex(
    new RegExp(`^(?:${TOKEN_KINDS.join("|")}):\\S+$`, "u"),
    `expected KIND:NAME without spaces, with a kind of ${TOKEN_KINDS.join(", ")}`,
  )
  .refine((text) => Array.from(text).length <= 200, "at most 200 characters");

const unlike = <Item extends z.ZodType<string>>(item: Item) =>
  z.array(item).refine((texts) => new Set(texts).size === texts.length, "no duplicates");
const filled = <Value extends z.ZodType>(value: Value) =>
  z.record(identifier, value).refine((record) => Object.keys(record).length > 0, "at least one");

const version = wholeNumber.refine((number) => number >= 1, "1 or more");

const coverage = z
  .strictObject({
    description: words,
    comprehensive: z.boolean().optional(),
    opt_out_reason: z.enum(["not-yet-migrated", "deliberately-unmanaged"]).optional(),
    note: words.optional(),
  })
  .refine(
    ({ comprehensive, opt_out_reason }) => (comprehensive === false) === (opt_out_reason !== undefined),
    "`opt_out_reason` is required with `comprehensive: false`, and not allowed otherwise",
  );

const interlock = z.strictObject({
  id: identifier,
  description: someWords,
  pre_action: z.strictObject({
    command: argv,
    expect_exit: wholeNumber.optional(),
    timeout_seconds: wholeNumber.refine((seconds) => seconds >= 1, "1 or more").optional(),
  }),
  defines_class: z
    .string()
    .regex(/^[a-z][a-z0-9_]*$/, "expected lower-case letters, digits and `_`, a letter first")
    .optional(),
  blocks: z.literal("enclosing-bundle"),
  report: z.literal(true),
});

const service = z
  .strictObject({
    name: identifier,
    description: words.optional(),
    domain: identifier,
    bundle: identifier,
    platform: z.enum(["macos", "android", "linux", "any"]),
    hosts: unlike(hostName).optional(),
    role: identifier.optional(),
    runs_as: z.string().regex(/^[a-z_][a-z0-9_-]*$/, "expected the name of a local user"),
    command: argv,
    working_dir: words.optional(),
    env: z
      .record(
        z.string().regex(upperSnake, "expected the name of a variable, in capitals"),
        z.string().regex(upperSnake, "expected the name of a secret, in capitals; never the secret"),
      )
      .optional(),
    managed_by: z.enum(["cfengine", "mise", "nix", "external", "unmanaged"]),
    launchd: z
      .strictObject({
        label: z
          .string()
          .regex(/^[a-z][a-z0-9]*(?:\.[A-Za-z0-9][A-Za-z0-9_-]*)+$/, "expected a label like org.example.web"),
        run_at_load: z.boolean().optional(),
        keep_alive: z.boolean().optional(),
      })
      .optional(),
    systemd: z
      .strictObject({
        unit: z.string().regex(/^[A-Za-z0-9@._-]+\.(?:service|timer|socket)$/, "expected a unit like web.service"),
      })
      .optional(),
    termux: z
      .strictObject({
        service_name: z.string().regex(/^[A-Za-z0-9._-]+$/, "expected letters, digits, `.`, `_` and `-`"),
      })
      .optional(),
    provides: unlike(token).optional(),
    requires: unlike(token).optional(),
    depends_on: unlike(identifier).optional(),
    platform_notes: words.optional(),
  })
  .refine(({ platform, launchd }) => platform !== "macos" || launchd !== undefined, "`platform: macos` needs `launchd`")
  .refine(
    ({ platform, systemd }) => platform !== "linux" || systemd !== undefined,
    "`platform: linux` needs `systemd`",
  );

export const servicesForm = z.strictObject({
  contract_version: version,
  domains: filled(coverage),
  bundles: filled(
    z.strictObject({ description: someWords, domain: identifier, interlocks: z.array(interlock).optional() }),
  ),
  services: z.array(service),
});

export const rolesForm = z.strictObject({
  contract_version: version,
  roles: filled(
    z.strictObject({
      description: someWords,
      main: hostName,
      backups: unlike(hostName).optional(),
      peers: unlike(hostName).optional(),
      trust_tier_required: z.enum(["operator", "managed", "consented"]).optional(),
      provides: unlike(token).optional(),
      requires: unlike(token).optional(),
    }),
  ),
});

export const writersForm = z.strictObject({
  contract_version: version,
  domain: coverage,
  writers: z
    .array(
      z.strictObject({
        prefix: z
          .string()
          .regex(
            /^[a-z][a-z0-9]*(?:\.[A-Za-z0-9][A-Za-z0-9_-]*)+\.\*$/,
            "expected a prefix of labels, like org.example.*",
          ),
        writer: z.enum(["cfengine", "mise", "nix-darwin", "homebrew", "apple", "third-party"]),
        repo: words.optional(),
        note: words.optional(),
      }),
    )
    .min(1, "at least one"),
});

/** What is copied as it stands: only its outline is looked at here. */
export const deviceTrustForm = z.strictObject({
  coverage: z.literal("comprehensive"),
  entries: z.record(z.string(), z.record(z.string(), z.record(z.string(), z.unknown()))),
});

export type ServicesFile = z.infer<typeof servicesForm>;
export type RolesFile = z.infer<typeof rolesForm>;
export type WritersFile = z.infer<typeof writersForm>;
export type DeviceTrust = z.infer<typeof deviceTrustForm>;

export type ServiceRecord = ServicesFile["services"][number];
export type InterlockRecord = z.infer<typeof interlock>;
export type Coverage = z.infer<typeof coverage>;
