/** A worker's settings: arguments first, then the environment, then `config.yaml` in the data directory. */
import { lstat } from "node:fs/promises";
import { resolve } from "node:path";
import { type Document, isNode, isScalar, parseDocument, visit } from "yaml";
import { syntaxMistake } from "../../codec/yaml/syntax-mistake.ts";
import { z } from "zod";
import { readValidationPolicy } from "../../codec/yaml/read-policy.ts";
import { type Result, formatDiagnostic } from "../../model/diagnostic.ts";
import type { ValidationPolicy } from "../../model/validation/policy.ts";
import { readApprovalPolicy } from "../../plan/approval/approval-policy-document.ts";
import { type ApprovalPolicy, onePersonPolicy } from "../../plan/approval/approval-policy.ts";
import { dataPaths } from "../../runtime/paths.ts";
import type { TransactionTiming } from "../../contract/workflows/transaction.ts";
import { DEFAULT_MAX_DEVICES } from "../../contract/workflows.ts";
import { repositoriesSchema } from "../../server/base/forges/settings.ts";
import { sourcesSchema } from "../../server/integrations/sources/settings.ts";
import { upkeepSchema } from "../../server/operations/upkeep/settings.ts";
import { webhooksSchema } from "../../server/integrations/webhooks/settings.ts";
import { authSchema } from "../../runtime/api/auth-settings.ts";
import { durationSetting } from "../../runtime/setting-schemas.ts";
import { readUserFile } from "../../runtime/user-file.ts";
import { PLAIN_MESSAGES } from "../../model/field-messages.ts";
import { runningHistorySchema } from "../../server/inventory/running/settings.ts";
import { driftSchema } from "../../server/operations/devices/watch/periodic-checks.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";
import { DEFAULT_ZONE } from "../../plan/text/time-text.ts";
import { dropRemovedSettings } from "./removed-settings.ts";
import { isZone } from "../../services/documents/calendars/local-time.ts";

/** Every limit and time-out has a default here; an error about one names its setting. */
const fileSchema = z.strictObject({
  temporal: z
    .strictObject({
      address: z.string().optional(),
      namespace: z.string().default("default"),
      ui: z.url({ protocol: /^https?$/u }).optional(),
    })
    .prefault({}),
  api: z
    .strictObject({
      host: z.string().min(1).optional(),
      port: z.number().int().min(0).max(65_535).default(0),
      /** PEM files. */
      tls: z.strictObject({ cert: z.string().min(1), key: z.string().min(1) }).optional(),
      /** Allows HTTP beyond loopback. */
      plaintext: z.boolean().optional(),
    })
    .prefault({}),
  postgres: z
    .strictObject({
      /** Keeps the logs and documents in this database. */
      url: z
        .string()
        .refine((url) => !/^[^@]*\/\/[^@]*:[^@]*@|[?&](ssl)?password=/u.test(url), {
          error: "must not hold a password, because backups copy this file; use TENURE_POSTGRES_URL or PGPASSWORD",
        })
        .optional(),
      /** Seconds after the leader's last renewal at which a standby takes over. */
      lease: z.number().int().min(1).max(600).optional(),
    })
    .prefault({}),
  /** Times without an offset are read in this zone, and all times are shown in it. */
  timeZone: z.string().refine(isZone, "must be UTC or an IANA time zone, such as Europe/Berlin").default(DEFAULT_ZONE),
  auth: authSchema,
  webhooks: webhooksSchema,
  repositories: repositoriesSchema,
  upkeep: upkeepSchema,
  drift: driftSchema,
  runningHistory: runningHistorySchema,
  sources: sourcesSchema,
  approval: z
    .strictObject({
      /** Whether who made a plan may approve it. Default: only while there are no users. */
      author: z.enum(["may-approve", "may-not-approve"]).optional(),
      /** An approval policy file, in the data directory where the path is relative. Without one, one person approves. */
      policy: z.string().min(1).optional(),
      /** How long an approval stays valid. Default: no limit. */
      expiresAfter: durationSetting.optional(),
    })
    .refine(({ author, policy }) => author === undefined || policy === undefined, {
      error: "remove this setting; the policy file defines it",
      path: ["author"],
    })
    .prefault({}),
  transaction: z
    .strictObject({
      /** Seconds that a provisional commit stands on a device before the device takes it back. */
      confirmWindow: z.number().int().min(10).max(3600).default(600),
      /** Seconds kept back of it for confirming; default a fifth, at least 60, of small windows a fifth. */
      reserve: z.number().int().min(1).optional(),
      /** The most devices in one all-or-nothing plan. */
      maxDevices: z.number().int().min(1).max(1000).default(DEFAULT_MAX_DEVICES),
      /** Seconds without a heartbeat after which a device activity's worker counts as dead. */
      heartbeatTimeout: z.number().int().min(1).max(600).optional(),
    })
    .refine(({ confirmWindow, reserve }) => reserve === undefined || reserve < confirmWindow, {
      error: "must be less than confirmWindow",
      path: ["reserve"],
    })
    .prefault({}),
  validation: z
    .strictObject({
      /** A validation policy file, in the data directory where the path is relative. Without one, findings warn. */
      policy: z.string().min(1).optional(),
    })
    .prefault({}),
  /** Files of device profiles, beside those in the folder `profiles`; in the data directory where the path is relative. */
  profiles: z.array(z.string().min(1)).default([]),
  /** Providers that may connect to devices. Default: all. */
  providers: z.array(z.string().min(1)).min(1).optional(),
  /** `bufferPool`: MiB of memory in which the graph database caches its file. */
  graph: z.strictObject({ bufferPool: z.number().int().min(256).default(512) }).prefault({}),
  /** `reserve`: MiB of free space that only open transactions and a prune may use. */
  disk: z.strictObject({ reserve: z.number().int().min(32).default(128) }).prefault({}),
  locks: z.strictObject({ reapEvery: z.number().int().min(1).default(60) }).prefault({}),
});
export type TenureConfig = z.infer<typeof fileSchema> & { readonly warnings: readonly string[] };

export class ConfigError extends Error {
  constructor(file: string, message: string) {
    super(`${file}: ${message}`);
    this.name = "ConfigError";
  }
}

const MAX_ISSUES = 50;
/** The library's check for unique keys compares every pair, so `refuseDuplicateKeys` does it. */
const YAML_OPTIONS = { merge: true, uniqueKeys: false, prettyErrors: false } as const;

/** A missing file means all defaults; an unknown setting is an error that names it. */
export async function readConfig(dataFolder: string): Promise<TenureConfig> {
  const file = dataPaths(dataFolder).configFile;
  const { text, settings, warnings } = await readSettings(file);
  const parsed = fileSchema.safeParse(withoutEmptySections(settings ?? {}), PLAIN_MESSAGES);
  if (parsed.success) return { ...parsed.data, warnings };
  const { issues } = parsed.error;
  const document = parseDocument(text, YAML_OPTIONS);
  const shown = issues.slice(0, MAX_ISSUES).map((issue) => issueText(issue, text, document));
  const more = issues.length > MAX_ISSUES ? [`and ${String(issues.length - MAX_ISSUES)} more`] : [];
  throw new ConfigError(file, [...shown, ...more].join("; "));
}

/** A section whose settings are all commented out is null in YAML. */
function withoutEmptySections(settings: unknown): unknown {
  if (typeof settings !== "object" || settings === null || Array.isArray(settings)) return settings;
  return Object.fromEntries(
    Object.entries(settings).filter(([name, value]) => value !== null || !(name in fileSchema.shape)),
  );
}

function issueText(issue: z.core.$ZodIssue, text: string, document: Document): string {
  const { path, message } = issue;
  const node = document.getIn(issue.code === "unrecognized_keys" ? [...path, issue.keys[0]] : path, true);
  // A nested block starts below its key.
  const line = isNode(node) && node.range ? lineAt(text, text.slice(0, node.range[0]).search(/:\s*$|$/u)) : [];
  return [line, path.length === 0 ? [] : path.join("."), message].flat().join(": ");
}

function lineAt(text: string, offset: number): string {
  return `line ${String(text.slice(0, offset).split("\n").length)}`;
}

interface Settings {
  readonly settings: unknown;
  readonly warnings: readonly string[];
}

/** Only an absent file means defaults: ignoring an unreadable one would switch its approval policy off. */
async function readSettings(file: string): Promise<Settings & { readonly text: string }> {
  try {
    const text = (await exists(file))
      ? (await readUserFile(file, INPUT_LIMITS.settings)).replace(/\r(?!\n)/gu, "\n")
      : "";
    return { text, ...parseSettings(text) };
  } catch (error) {
    throw new ConfigError(file, `cannot read the settings: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/** True for a dangling symbolic link too. */
async function exists(file: string): Promise<boolean> {
  try {
    await lstat(file);
    return true;
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return false;
    throw error;
  }
}

/**
 * The validation policy that `validation.policy` names. Throws `ConfigError` with file:line of everything that is wrong
 * with it, and where it cannot be read: a policy that silently were none would let pass what it forbids.
 */
export async function readConfiguredPolicy(
  dataFolder: string,
  { validation }: Pick<TenureConfig, "validation">,
): Promise<ValidationPolicy | undefined> {
  return readPolicyFile(dataFolder, { kind: "validation", file: validation.policy, read: readValidationPolicy });
}

/** The approval policy that `approval.policy` names, with the same errors; without one, one person approves a plan. */
export async function readConfiguredApproval(
  dataFolder: string,
  { approval }: Pick<TenureConfig, "approval">,
): Promise<ApprovalPolicy> {
  const policy = await readPolicyFile(dataFolder, {
    kind: "approval",
    file: approval.policy,
    read: readApprovalPolicy,
  });
  return {
    ...(policy ?? onePersonPolicy(approval.author ?? "may-approve")),
    ...(approval.expiresAfter === undefined ? {} : { expiresAfterMs: approval.expiresAfter }),
  };
}

async function readPolicyFile<T>(
  dataFolder: string,
  setting: {
    readonly kind: "validation" | "approval";
    readonly file: string | undefined;
    readonly read: (name: string, text: string) => Result<T>;
  },
): Promise<T | undefined> {
  if (setting.file === undefined) return undefined;
  const file = resolve(dataFolder, setting.file);
  let text: string;
  try {
    text = await readUserFile(file, INPUT_LIMITS.policy);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new ConfigError(dataPaths(dataFolder).configFile, `${setting.kind}: cannot read the policy file: ${reason}`);
  }
  const policy = setting.read(file, text);
  if (policy.kind === "ok") return policy.value;
  throw new ConfigError(
    file,
    [`invalid ${setting.kind} policy`, ...policy.diagnostics.map(formatDiagnostic)].join("\n"),
  );
}

/** How long a provisional commit stands, and what is kept back of that for confirming, in milliseconds. */
export function timingOf(config: TenureConfig): TransactionTiming {
  const window = config.transaction.confirmWindow;
  const reserve =
    config.transaction.reserve ??
    (window >= 300 ? Math.max(60, Math.floor(window / 5)) : Math.max(1, Math.floor(window / 5)));
  const { heartbeatTimeout } = config.transaction;
  return {
    confirmWindowMs: window * 1000,
    reserveMs: reserve * 1000,
    ...(heartbeatTimeout === undefined ? {} : { heartbeatMs: heartbeatTimeout * 1000 }),
    ...(config.timeZone !== DEFAULT_ZONE && { zone: config.timeZone }),
  };
}

function parseSettings(text: string): Settings {
  const document = parseDocument(text, YAML_OPTIONS);
  const mistake = syntaxMistake(text, document);
  if (mistake !== undefined) throw new Error(`${lineAt(text, mistake.offset)}: ${mistake.message}`);
  const [error] = document.errors;
  if (error !== undefined) throw new Error(`${lineAt(text, error.pos[0])}: ${error.message}`);
  refuseDuplicateKeys(text, document);
  const warnings = dropRemovedSettings(document);
  return { settings: document.toJS(), warnings };
}

function refuseDuplicateKeys(text: string, document: Document): void {
  visit(document, {
    Map: (_, { items }) => {
      const seen = new Set<unknown>();
      for (const key of items.map((item) => item.key).filter(isScalar)) {
        if (seen.has(key.value)) throw new Error(`${lineAt(text, key.range?.[0] ?? 0)}: Map keys must be unique`);
        seen.add(key.value);
      }
    },
  });
}

export function reserveBytesOf({ disk }: TenureConfig): number {
  return disk.reserve * 2 ** 20;
}
