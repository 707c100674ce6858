import { z } from "zod";
import { walkReport } from "../../../plan/device-test/walk/walk-record.ts";
import { trace } from "../../../model/trace.ts";
import { UNMANAGED_REASONS } from "../../../model/unmanaged.ts";
import { SAVE_METHODS, writeRules } from "../../../plan/device/profile/write-rules.ts";
import { COMMIT_CLASSES } from "../../../plan/device/write-sequence.ts";
import type { ScopeReport } from "../../../plan/device/scope/scope-report.ts";
import { conditionLine, startedRun, strings } from "../common.ts";
import { nearFreezes } from "../freezes/views.ts";
import { outcomeKind } from "../plans/views.ts";
import { type Output, schemaOf } from "../schema.ts";
import { platformShape, runningState } from "../running/views.ts";

const optionalText = z.string().optional();
const stringMap = z.record(z.string(), z.string());

export const deviceError = z.object({ code: z.string(), message: z.string() }).meta({ id: "DeviceError" });

const hostKey = z
  .discriminatedUnion("kind", [
    z.object({ kind: z.literal("pinned"), sha256: z.string() }),
    z.object({ kind: z.literal("accept-new") }),
    z.object({ kind: z.literal("unknown") }),
  ])
  .meta({ id: "HostKeyPolicy" });

const jumpHost = z.object({
  host: z.string(),
  port: z.int().optional(),
  credentials: z.string(),
  hostKey,
  hostKeyType: optionalText,
});

const transportShape = {
  ssh: z
    .object({
      /** Type of the pinned host key, such as `ssh-ed25519`. */
      hostKeyType: optionalText,
      /** Absent: ProxyJump of the worker's SSH configuration applies. */
      jumpHosts: z.array(jumpHost).optional(),
      legacyAlgorithms: z.boolean().optional(),
      /** Whether the worker's SSH configuration and known_hosts apply. */
      useConfig: z.boolean().optional(),
      /** During a first contact: the user gave no port. */
      portIsDefault: z.boolean().optional(),
    })
    .meta({ id: "SshSettings" })
    .optional(),
  /** Present: the endpoint is TLS, and `hostKey` and `ssh` are unused. */
  tls: z
    .object({
      /** Default: verify. */
      mode: z.enum(["verify", "insecure", "plaintext"]).optional(),
      authority: optionalText.describe("The digest of the trusted certificates."),
      /** Its key is part of the credentials. */
      certificate: optionalText.describe("The digest of the client certificate."),
      serverName: optionalText,
      /** `sha256:` and the hex digest of the server's certificate. */
      pin: optionalText,
    })
    .meta({ id: "TlsSettings" })
    .optional(),
  /** Found by the last `device add` or `device set`. Absent: not recorded. */
  commitClass: z.enum([...COMMIT_CLASSES, "read-only"]).optional(),
};

const optionsShape = {
  /** Overrides for the `options` of the profile. */
  providerOptions: stringMap.optional(),
  /** The device's own time-outs over those of its profile. */
  timeouts: z.object(writeRules.shape.timeouts.unwrap().shape).optional().describe("In seconds."),
  /** Only the device workers of this site connect to it. Absent: those without a site. */
  site: optionalText,
  /** Whether to save after a confirm. Absent: `startup` of the profile decides. */
  save: z.boolean().optional(),
  tracing: z.boolean().optional().describe("Every session of the device is traced."),
};

export const deviceReference = z
  .object({
    /** Immutable id. */
    id: z.string(),
    name: z.string(),
    provider: z.string(),
    host: z.string(),
    port: z.int(),
    /** `env:PREFIX`, `file:PATH`, `command:PATH` or `agent:[USER]`. */
    credentials: z.string(),
    hostKey,
    ...transportShape,
    ...optionsShape,
    /** Name of a profile. Absent: chosen by what the device announces. */
    profile: optionalText,
    /** Digest of the module set document. Absent before the first contact. */
    moduleSet: optionalText,
    /** Digest of what the device announced when the module set was fetched. */
    announcement: optionalText,
    /** Digest of what is known of it: its profile in full, and what it taught. Absent before the first contact. */
    knowledge: optionalText,
    /** A running command has asked for a trace. */
    isTraced: z.boolean().optional(),
  })
  .meta({ id: "DeviceReference", description: "The connection settings of a device." });

const checkShape = { revision: z.int(), since: z.string() };
const lastCheck = z.object({ kind: z.enum(["in-sync", "drift"]), ...checkShape }).meta({ id: "LastCheck" });

export const syncState = z
  .discriminatedUnion("kind", [
    z.object({ kind: z.literal("not-imported") }),
    z.object({
      kind: z.literal("unchecked"),
      desired: z.int().describe("The newest revision of the device. Whether the device matches it is not known."),
      last: lastCheck.optional(),
      readFailed: z.boolean().optional().describe("The device matched this revision, but a later read failed."),
      cause: z.enum(["old", "partial"]).optional().describe("The last comparison is too old, or left a part out."),
      reason: optionalText.describe("`cause` in words."),
    }),
    z.object({ kind: z.literal("in-sync"), ...checkShape }),
    z.object({ kind: z.literal("drift"), ...checkShape, message: z.string() }),
  ])
  .meta({ id: "SyncState" });
export type SyncState = Output<typeof syncState>;

const endpointShape = {
  provider: z.string(),
  address: z.string(),
  hostKey,
  profile: z
    .object({
      name: optionalText,
      chosen: z.enum(["named", "announced"]),
      for: optionalText.describe("The advertised text that selected the profile."),
    })
    .meta({ id: "DeviceProfileChoice" }),
};

export const deviceView = z
  .object({
    id: z.string(),
    name: z.string(),
    labels: stringMap.optional(),
    variables: z.record(z.string(), z.unknown()).optional(),
    providerConfigRef: optionalText,
    ...endpointShape,
    credentials: z.string().describe("A reference, never the secret."),
    moduleSet: optionalText,
    state: z.enum(["managed", "paused", "removed"]),
    sync: syncState,
    isReadOnly: z.boolean().optional().describe("The last `device add` or `device set` found no way to write."),
    readError: optionalText.describe("Why the last read failed. Absent if it succeeded."),
    isUnreachable: z.boolean().optional().describe("It did not answer the last attempt to read it."),
    lastContact: optionalText.describe("When its configuration was last read. Absent if that is not known."),
    attention: strings
      .optional()
      .describe("`Quarantined`, `NotSaved` or `SecretUnconfirmed`, while the device has that condition."),
  })
  .meta({ id: "Device" });
export type DeviceView = Output<typeof deviceView>;

export const discovery = z
  .object({
    format: optionalText,
    modules: z.int(),
    setAside: z.array(z.object({ name: z.string(), reason: z.string() })).describe("Modules that cannot be used."),
    warnings: strings,
    /** Those of `warnings` that are about the protocol, not the module set. Each contact replaces them. */
    protocolWarnings: strings.exactOptional(),
    /** Mistakes in module texts that the compiler worked around. */
    moduleWarnings: strings,
    isTimerUnknown: z
      .boolean()
      .exactOptional()
      .describe("The device did not say whether it has a rollback timer. Every write is refused."),
    saveMethod: z.enum(SAVE_METHODS),
    saved: z.boolean().describe("Whether a change survives a reboot."),
    /** What to enable on the device. */
    advice: strings,
    ...platformShape,
  })
  .meta({ id: "Discovery" });

const scopeReport = schemaOf<ScopeReport>()(
  z.object({
    unmanaged: z.array(z.object({ path: z.string(), reason: z.enum(UNMANAGED_REASONS), message: z.string() })),
    warnings: z.array(z.object({ code: z.string(), path: z.string(), message: z.string(), count: z.int() })),
    excludedModules: strings,
    possibleSecrets: strings.exactOptional().describe("Only in the report of a read from before 0.31."),
  }),
).meta({ id: "ScopeReport", description: "The configuration that a read left unmanaged." });

const contactView = z.object({ ...endpointShape, ...transportShape, discovery: discovery.optional() });
export type ContactView = Output<typeof contactView>;

export const probeReport = contactView
  .extend({
    discovery,
    capabilities: strings,
    modules: z.array(
      z.object({
        name: z.string(),
        revision: optionalText,
        role: z.enum(["implement", "import", "submodule"]),
        features: strings,
        source: z.string(),
      }),
    ),
    scope: scopeReport.optional(),
    problem: optionalText.describe("Why the configuration cannot be imported."),
  })
  .meta({ id: "ProbeReport" });
export type ProbeReport = Output<typeof probeReport>;

export const fingerprint = z
  .object({
    transport: z.enum(["ssh", "tls"]),
    fingerprint: z.string().describe("For `hostKey.sha256` or `tls.pin`."),
  })
  .meta({
    id: "Fingerprint",
    description: "The host key or TLS certificate that a device presented. It is unverified.",
  });
export type Fingerprint = Output<typeof fingerprint>;

export const deviceOptions = z
  .object({
    credentials: strings.describe("Allowed references: those in the settings, in use, or in the server's environment."),
    credentialPatterns: strings.describe("The entries of `auth.credentialRefs` that have a `*`."),
    providers: z.array(z.object({ name: z.string(), profiles: strings })),
  })
  .meta({ id: "DeviceOptions" });
export type DeviceOptions = Output<typeof deviceOptions>;

export const deviceDetail = deviceView
  .extend({
    ...contactView.shape,
    ...optionsShape,
    scope: scopeReport.optional(),
    needsImport: z.boolean().optional().describe("The device has not been imported with its present module set."),
    conditions: z.array(conditionLine),
    services: strings,
    openPlans: strings,
    running: runningState.optional().describe("Absent if the device's running history is damaged."),
    freezes: nearFreezes,
    warnings: strings.optional().describe("Risks of every change to this device."),
    coveredBy: optionalText.describe("The device whose passed test covers this one: itself, or an equal."),
    needsTest: z.boolean().optional().describe("Plans for it are refused until a device test covers it."),
  })
  .meta({ id: "DeviceDetail" });
export type DeviceDetail = Output<typeof deviceDetail>;

export const testGroup = z
  .object({
    devices: strings,
    state: z.enum(["covered", "untested", "failed"]),
    device: z.string().describe("The device whose test covers them, or the best one to test."),
    model: optionalText.describe("Of untested devices. Absent if their model or release is unknown."),
    release: optionalText,
  })
  .meta({ id: "TestGroup" });
export type TestGroup = Output<typeof testGroup>;

export const startedDevice = startedRun.extend({ device: z.string(), name: z.string() }).meta({ id: "StartedDevice" });
export type StartedDevice = Output<typeof startedDevice>;

export const startedProbe = startedRun.extend({ probe: z.string() }).meta({ id: "StartedProbe" });
export type StartedProbe = Output<typeof startedProbe>;

const inventoryRow = z
  .object({
    action: z.enum(["add", "update", "unchanged", "failed"]),
    changes: strings,
    contact: optionalText.describe("The id of the device, if it has to be contacted."),
    error: deviceError.optional(),
  })
  .meta({ id: "InventoryRow" });
export type InventoryRow = Output<typeof inventoryRow>;

export const inventoryReply = z
  .object({
    rows: z.array(inventoryRow).describe("In the order of the request."),
    moduleFolder: optionalText,
    run: optionalText.describe("The run that contacts the devices."),
  })
  .meta({ id: "Inventory" });
export type InventoryReply = Output<typeof inventoryReply>;

export const resolveReply = z
  .object({
    device: z.string(),
    result: z
      .enum(["not-quarantined", "recovered", "released"])
      .describe("`recovered`: Tenure completed the transaction. `released`: the quarantine ended without recovery."),
    plan: optionalText,
    outcome: outcomeKind.optional(),
  })
  .meta({ id: "ResolvedDevice" });
export type ResolveReply = Output<typeof resolveReply>;

export const saveReply = z
  .object({
    device: z.string(),
    result: z.enum(["saved", "running"]).describe("`running`: the save waits for the device or its lock."),
  })
  .meta({ id: "SavedDevice" });
export type SaveReply = Output<typeof saveReply>;

export const deviceWalkReport = walkReport
  .extend({ steps: z.array(z.object({ step: z.string(), verdict: z.string() })).describe("Of the whole test.") })
  .meta({ id: "WalkReport" });
export type DeviceWalkReport = Output<typeof deviceWalkReport>;

export const deviceTrace = trace.meta({ id: "Trace" });
