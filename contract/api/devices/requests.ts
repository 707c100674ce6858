import { z } from "zod";
import { LABEL_KEY, LABEL_VALUE, VARIABLE_NAME } from "../../../model/device-metadata.ts";
import { TIMER_SECONDS } from "../../../plan/device-test/terms.ts";
import { writeRules } from "../../../plan/device/profile/write-rules.ts";
import { MONITORED_KINDS } from "../../../plan/documents/monitored-kinds.ts";
import { SITE_NAME, SITE_NAME_FORM } from "../../temporal/task-queue.ts";
import { credentials, permissionsShape, windowShape } from "../changes/requests.ts";
import { deviceSelection, durationField, strings } from "../common.ts";
import { INVENTORY_BATCH } from "../protocol.ts";
import type { Input, Output } from "../schema.ts";
import { INVENTORY_DEVICES } from "../../../model/input-limits.ts";

const text = z.string().min(1);

const name = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/, "expected letters, digits, dot, underscore and hyphen, at most 63");

const hostKey = z.discriminatedUnion("kind", [
  z.strictObject({
    kind: z.literal("pinned"),
    sha256: z.string().regex(/^SHA256:[A-Za-z0-9+/]{43}$/, "expected SHA256: and 43 characters of base64"),
  }),
  z.strictObject({ kind: z.literal("accept-new") }),
  z.strictObject({ kind: z.literal("unknown") }),
]);

const jumpHost = z.strictObject({
  address: text.describe("`[USER@]HOST[:PORT]`. The user applies to the default credentials, the SSH agent."),
  credentials: credentials.optional(),
  hostKey: hostKey.optional(),
});

const ssh = z.strictObject({
  jumpHosts: z.array(jumpHost).max(8).optional().describe("In connection order. An empty list connects directly."),
  legacyAlgorithms: z.boolean().optional(),
  useConfig: z.boolean().optional(),
});
export type SshRequest = Input<typeof ssh>;

/** The server validates the certificates and the pin, because that needs Node. */
const tls = z
  .strictObject({
    reset: z.boolean().optional().describe("Discard the recorded TLS settings first."),
    mode: z.enum(["verify", "insecure", "plaintext"]).optional(),
    ca: z.string().optional().describe("PEM."),
    certificate: z.string().optional().describe("PEM."),
    serverName: z
      .string()
      .regex(/^[\w.:*-]{1,253}$/u, "expected a host name")
      .optional(),
    pin: z.string().optional().describe("`SHA256:` and the certificate's fingerprint in hex or base64."),
  })
  .refine(
    (given) => (given.mode ?? "verify") === "verify" || (given.ca ?? given.pin) === undefined,
    "a CA or pin needs mode verify",
  )
  .refine((given) => given.mode !== "plaintext" || given.certificate === undefined, "a client certificate needs TLS");
export type TlsRequest = Input<typeof tls>;

const moduleSelection = z.strictObject({
  implement: z
    .array(z.string().regex(/^[A-Za-z_][\w.-]*(@\d{4}-\d\d-\d\d)?$/u, "expected NAME or NAME@REVISION"))
    .optional(),
  features: z.record(text, z.array(text)).optional(),
  preferFolder: z.boolean().optional(),
});

const settings = z.strictObject({
  address: text.describe("`HOST[:PORT]`, with an IPv6 host in brackets."),
  credentials,
  provider: text.optional(),
  providerOptions: z.record(text, z.string()).optional(),
  profile: text.optional(),
  hostKey: hostKey.optional(),
  ssh: ssh.optional(),
  tls: tls.optional(),
  timeouts: writeRules.shape.timeouts.unwrap().optional(),
  site: z
    .string()
    .regex(SITE_NAME, `expected ${SITE_NAME_FORM}`)
    .nullish()
    .describe("The site of its workers. Null removes it."),
  save: z.boolean().optional(),
  tracing: z.boolean().optional().describe("Trace every session of the device."),
  modules: z
    .array(z.strictObject({ name: text, text: z.string() }))
    .min(1)
    .optional()
    .describe("YANG modules that the device does not serve."),
  moduleSelection: moduleSelection.optional(),
});

const variable: z.ZodType = z.lazy(() =>
  z.union(
    [z.string(), z.int(), z.boolean(), z.array(variable), z.record(z.string(), variable)],
    "a string, an integer, a boolean, or a list or map of these; put a fraction in quotes",
  ),
);

const MAX_CHARACTERS = 65_536;

function boundedMap<Value extends z.ZodType>(key: RegExp, value: Value, expected: string) {
  return z
    .record(z.string().regex(key), value, expected)
    .refine((map) => JSON.stringify(map).length <= MAX_CHARACTERS, `at most ${MAX_CHARACTERS} characters`)
    .optional();
}

const metadataShape = {
  providerConfigRef: z
    .string()
    .regex(/^(?:[a-z][a-z0-9-]{0,62})?$/u, "expected the name of a providerConfig document")
    .optional(),
  labels: boundedMap(
    LABEL_KEY,
    z.string().regex(LABEL_VALUE, "expected at most 128 characters, without , = ! ( ) * and outer spaces"),
    "label keys have letters, digits and . _ / -, and start with a letter or digit",
  ),
  // The pipe keeps the recursion out of OpenAPI, where client generators fail on it.
  variables: boundedMap(
    VARIABLE_NAME,
    z.unknown().pipe(variable),
    "variable names have letters, digits, _ and -, and start with a letter",
  ),
};

export const selectorQuery = z.object({ selector: text.optional() });

export const addDeviceRequest = settings.extend({ name, ...metadataShape });
export type AddDeviceRequest = Output<typeof addDeviceRequest>;

export const setDeviceRequest = settings.partial().extend({
  removeProviderOptions: strings.optional(),
  removeModules: strings.optional().describe("Removed from `implement` and `features` of the recorded selection."),
});
export type SetDeviceRequest = Output<typeof setDeviceRequest>;

export const probeRequest = settings.extend({ name }).partial();
export type ProbeRequest = Output<typeof probeRequest>;

export const renameRequest = z.strictObject({ name });

export const metadataRequest = z.strictObject({
  ...metadataShape,
  removeLabels: strings.optional(),
  removeVariables: strings.optional(),
});
export type MetadataRequest = Output<typeof metadataRequest>;

export const inventoryDevice = settings
  .omit({ modules: true })
  .partial()
  .extend({
    name,
    cliAddress: text
      .optional()
      .describe("Replaces `address` for the provider cli, and makes that the default of a new device."),
    cliProfile: text.optional().describe("With `cliAddress`: the default profile of a new device."),
    ...metadataShape,
  });
export type InventoryDevice = Input<typeof inventoryDevice>;

export const inventoryRequest = z
  .strictObject({
    devices: z
      .array(z.unknown())
      .max(INVENTORY_DEVICES)
      .describe("As for POST /v1/devices. An invalid one fails alone."),
    preview: z.boolean().optional(),
    replace: z
      .enum(["groups", "all"])
      .optional()
      .describe("Which recorded labels and variables to remove if the request lacks them. The default is none."),
    modules: settings.shape.modules,
    moduleFolder: z.hash("sha256").optional().describe("From an earlier reply, in place of `modules`."),
  })
  .refine(
    ({ preview, devices }) => preview === true || devices.length <= INVENTORY_BATCH,
    `at most ${INVENTORY_BATCH} devices, except in a preview`,
  );
export type InventoryRequest = Output<typeof inventoryRequest>;

export const importRequest = z.strictObject({
  devices: deviceSelection,
  mode: z.enum(["record", "preview"]),
  empty: z.enum(["refuse", "allow"]).describe("Whether to accept an empty configuration."),
  desired: z
    .enum(["keep", "overwrite"])
    .optional()
    .describe(
      "For a device that has desired state. By default its drift is listed, and not accepted. keep: take only its modules, to restore it afterwards. overwrite: accept its drift without a plan.",
    ),
});
export type ImportRequest = Output<typeof importRequest>;

export const driftRequest = z.strictObject({ devices: deviceSelection });

export const stateRequest = z
  .strictObject({
    devices: deviceSelection,
    service: text.optional(),
    kind: z.enum(MONITORED_KINDS).optional(),
    path: text.max(1000).optional().describe("Read the operational data at this path instead of resource status."),
  })
  .refine(
    ({ path, kind, service }) => path === undefined || (kind ?? service) === undefined,
    "path excludes kind and service",
  );
export type StateRequest = Output<typeof stateRequest>;

export const traceRequest = z.strictObject({ devices: deviceSelection });

export const snapshotRequest = z.strictObject({ devices: deviceSelection });

export const execRequest = z.strictObject({
  devices: z.array(text).min(1).describe("Names, ids or selectors."),
  command: text.max(250).describe("A command that the profile lists in `shell.readOnly`, or `ping ADDRESS`."),
});
export type ExecRequest = Output<typeof execRequest>;

export const watchRequest = z.strictObject({
  name: name.default("default"),
  devices: z.array(text).default([]),
  every: durationField.refine((ms) => ms >= 10_000, "at least 10s").prefault("1h"),
  jitter: z
    .union([z.enum(["0", "0s"]).transform(() => 0), durationField], { error: "0, or a duration such as 5m" })
    .optional(),
  debounce: durationField.prefault("5s"),
  notifications: z.boolean().default(true),
});
export type WatchRequest = Output<typeof watchRequest>;

export const deviceTestRequest = z.strictObject({
  path: text.optional(),
  value: z.string().default("tenure-test"),
  port: text.optional().describe("A spare port for the tickets of the profile, instead of path and value."),
  skip: z.array(text).optional().describe("Tickets to leave out."),
  walk: z
    .array(z.strictObject({ name: text.max(200), text: z.string() }))
    .min(1)
    .max(200)
    .optional()
    .describe("Configurations that a lab device is first walked through."),
  timerSeconds: z.int().min(TIMER_SECONDS.least).max(TIMER_SECONDS.most).default(TIMER_SECONDS.usual),
  title: permissionsShape.title,
  comment: permissionsShape.comment,
  ...windowShape,
});
export type DeviceTestRequest = Output<typeof deviceTestRequest>;

export const resolveRequest = z.strictObject({
  force: z.boolean().optional().describe("Release the device even though its state is unknown."),
  comment: z.string().max(1_000).optional(),
});
export type ResolveDeviceRequest = Output<typeof resolveRequest>;
