/** The `sources` section of `config.yaml`. */
import { z } from "zod";
import { SITE_NAME, SITE_NAME_FORM } from "../../../contract/temporal/task-queue.ts";
import { isPrivateTransport } from "../../../runtime/api/private-transport.ts";
import { durationSetting, secretReferenceSetting } from "../../../runtime/setting-schemas.ts";
import { nameTemplate } from "./device-name.ts";

const RELATIONS = "site|site_group|region|location|rack|role|platform|manufacturer|device_type|tenant|tenant_group";
/** NetBox ignores a filter that it does not know, so a misspelling would select every device. */
const FILTER = new RegExp(
  `^(?:(?:(?:${RELATIONS})(?:_id)?|id|status|tag)(?:__n)?|(?:name|serial)(?:__n|__n?i(?:c|e|sw|ew))?|has_(?:primary|oob)_ip|cf_\\w+)$`,
  "u",
);
const FILTER_NAMES = `${RELATIONS.replaceAll("|", ", ")}, id, status, tag, name, serial, has_primary_ip, has_oob_ip or cf_NAME`;

const filterValue = z.union([z.string().min(1), z.int(), z.boolean()]).transform(String);
const filters = z
  .record(
    z.string(),
    z.union(
      [filterValue.transform((value) => [value]), z.array(filterValue).min(1)],
      "expected a value or a list of values",
    ),
  )
  .superRefine((given, context) => {
    for (const name of Object.keys(given).filter((each) => !FILTER.test(each)))
      context.addIssue({ code: "custom", path: [name], message: `unknown filter; expected ${FILTER_NAMES}` });
  });

const url = z
  .url({ protocol: /^https?$/u, abort: true })
  .refine((text) => !/^\w+:\/\/[^/?#]*@|[?#]/u.test(text), "must not contain a user name, password or query")
  .transform((text) => new URL(text).href.replace(/(?:\/api)?\/*$/u, ""));

const sourceSchema = z
  .strictObject({
    name: z.string().regex(/^[a-z][a-z0-9-]{0,62}$/u, "expected lower-case letters, digits and hyphens"),
    kind: z.literal("netbox").default("netbox"),
    url,
    /** Allows HTTP beyond loopback. */
    plaintext: z.boolean().default(false),
    token: secretReferenceSetting,
    filters: filters.default({}),
    deviceName: nameTemplate.default("{name}"),
    /** False if the members of a virtual chassis are configured one by one. Unset, a chassis with several addresses is refused. */
    mergeChassis: z.boolean().optional(),
    /** Devices with another status are not contacted. */
    statuses: z.array(z.string().min(1)).min(1).default(["active"]),
    address: z.enum(["primary_ip", "primary_ip4", "primary_ip6", "oob_ip"]).default("primary_ip"),
    /** The only prefixes in which an address from the source is contacted. */
    networks: z
      .array(z.union([z.cidrv4(), z.cidrv6()], "expected a prefix such as 192.0.2.0/24"))
      .min(1)
      .optional(),
    newDevices: z
      .strictObject({
        credentials: z
          .string()
          .regex(/^((env|file|command):.|agent:)/u, "expected env:PREFIX, file:PATH, command:PATH or agent:[USER]"),
        provider: z.string().min(1).optional(),
        port: z.int().min(1).max(65_535).optional(),
        profile: z.string().min(1).optional(),
        site: z.string().regex(SITE_NAME, `expected ${SITE_NAME_FORM}`).optional(),
        acceptNewHostKey: z.boolean().default(false),
      })
      .optional(),
    /** Paths of variables to import although they look like secrets. */
    notSecret: z.array(z.string().min(1)).default([]),
    /** The percentage of rows of one kind that may vanish without confirmation. */
    maxDrop: z.int().min(0).max(100).default(20),
    policy: z.enum(["all-or-nothing", "per-device"]).default("all-or-nothing"),
    every: durationSetting.refine((ms) => ms >= 10_000, "at least 10s").optional(),
    webhook: z.strictObject({ secret: secretReferenceSetting, debounce: durationSetting.prefault("10s") }).optional(),
    pageSize: z.int().min(1).max(1000).default(250),
    timeout: durationSetting.prefault("60s"),
  })
  .refine((source) => source.plaintext || !URL.canParse(source.url) || isPrivateTransport(new URL(source.url)), {
    error: "must use https, except on loopback or with plaintext: true",
    path: ["url"],
  });

export const sourcesSchema = z
  .array(sourceSchema)
  .refine((all) => new Set(all.map(({ name }) => name)).size === all.length, "two sources have the same name")
  .default([]);

export type SourceSettings = z.infer<typeof sourceSchema>;
