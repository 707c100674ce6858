/** The connection settings that the device routes accept. */
import { X509Certificate } from "node:crypto";
import { z } from "zod";
import { SITE_NAME, SITE_NAME_FORM } from "../../../contract/temporal/task-queue.ts";
import { writeRules } from "../../../plan/device/profile/write-rules.ts";
import { badRequest } from "../../request-error.ts";

const text = z.string().min(1);
const credentials = z
  .string()
  .regex(/^((env|file|command):.|agent:)/, "env:PREFIX, file:PATH, command:PATH or agent:[USER]");

const hostKey = z.discriminatedUnion("kind", [
  z.strictObject({
    kind: z.literal("pinned"),
    sha256: z.string().regex(/^SHA256:[A-Za-z0-9+/]{43}$/, "SHA256: and 43 characters of base64"),
  }),
  z.strictObject({ kind: z.literal("accept-new") }),
  z.strictObject({ kind: z.literal("unknown") }),
]);

const ssh = z.strictObject({
  jumpHosts: z
    .array(z.strictObject({ address: text, credentials: credentials.optional(), hostKey: hostKey.optional() }))
    .max(8)
    .optional(),
  legacyAlgorithms: z.boolean().optional(),
  useConfig: z.boolean().optional(),
});

/** Only the certificates of a PEM file are kept: a private key beside them must never be stored. */
const certificates = z.string().transform((pem, context) => {
  try {
    const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/gu) ?? [""];
    return blocks.map((block) => new X509Certificate(block).toString()).join("");
  } catch {
    context.addIssue("not a certificate in PEM format");
    return z.NEVER;
  }
});

const pin = z.string().transform((given, context) => {
  const value = given.replace(/^sha256:/iu, "");
  if (/^[A-Za-z0-9+/]{43}=?$/u.test(value)) return `sha256:${Buffer.from(value, "base64").toString("hex")}`;
  const hex = value.replaceAll(":", "").toLowerCase();
  if (!/^[0-9a-f]{64}$/u.test(hex)) context.addIssue("SHA256: and the certificate's fingerprint in hex or base64");
  return `sha256:${hex}`;
});

const tls = z
  .strictObject({
    reset: z.boolean().optional(),
    mode: z.enum(["verify", "insecure", "plaintext"]).optional(),
    ca: certificates.optional(),
    certificate: certificates.optional(),
    serverName: z
      .string()
      .regex(/^[\w.:*-]{1,253}$/u, "a host name")
      .optional(),
    pin: pin.optional(),
  })
  .refine(
    (given) => (given.mode ?? "verify") === "verify" || (given.ca ?? given.pin) === undefined,
    "a CA or pin needs mode verify",
  )
  .refine((given) => given.mode !== "plaintext" || given.certificate === undefined, "a client certificate needs TLS");

const moduleSelection = z.strictObject({
  implement: z.array(z.string().regex(/^[A-Za-z_][\w.-]*(@\d{4}-\d\d-\d\d)?$/u, "NAME or NAME@REVISION")).optional(),
  features: z.record(text, z.array(text)).optional(),
  preferFolder: z.boolean().optional(),
});

export const settingsSchema = z.strictObject({
  address: text,
  credentials,
  provider: text.optional(),
  providerOptions: z.record(text, z.string()).optional(),
  profile: text.optional(),
  hostKey: hostKey.optional(),
  ssh: ssh.optional(),
  tls: tls.optional(),
  timeouts: writeRules.shape.timeouts,
  site: z.string().regex(SITE_NAME, SITE_NAME_FORM).nullish(),
  save: z.boolean().optional(),
  modules: z
    .array(z.strictObject({ name: text, text: z.string() }))
    .min(1)
    .optional(),
  moduleSelection: moduleSelection.optional(),
});

const ADDRESS = /^(?:\[([0-9A-Fa-f:.%A-Za-z]+)\]|([^:[\]\s/@]+))(?::([0-9]{1,5}))?$/;

export function parseAddress(address: string): { readonly host: string; readonly port: number | undefined } {
  const match = ADDRESS.exec(address);
  const host = match?.[1] ?? match?.[2];
  const port = match?.[3] === undefined ? undefined : Number(match[3]);
  if (host !== undefined && (port === undefined || (port >= 1 && port <= 65_535))) return { host, port };
  throw badRequest(`address ${address} is not HOST:PORT`, [
    {
      code: "address",
      severity: "error",
      message: "not HOST:PORT",
      places: [{ kind: "field", path: "address" }],
      expected: "HOST:PORT, an IPv6 host in brackets",
    },
  ]);
}
