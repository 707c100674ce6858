/** Profile fields that define how a device is locked, validated, committed and saved. */
import { z } from "zod";
import { COMMIT_CLASSES, type WriteSequence } from "../write-sequence.ts";

export type CommitClass = (typeof COMMIT_CLASSES)[number];

/** `by-commit`: a commit survives a reboot by itself. `none`: Tenure has no way to save on this device. */
export const SAVE_METHODS = ["copy-config", "rpc", "by-commit", "none"] as const;
export type SaveMethod = (typeof SAVE_METHODS)[number];

export interface WriteTraits {
  readonly sequence?: WriteSequence | undefined;
  readonly commitClass: CommitClass;
  readonly save: SaveMethod;
}

const seconds = z.number().positive().max(86_400).exactOptional();

export const writeRules = z.object({
  commitClass: z
    .enum(COMMIT_CLASSES)
    .exactOptional()
    .describe("The highest commit class to use, even if the device advertises a higher one."),
  locks: z
    .array(z.enum(["running", "candidate"]))
    .exactOptional()
    .describe("Datastores to lock for a write, in order. Default: running, candidate."),
  validation: z
    .enum(["validate", "test-then-set", "none"])
    .exactOptional()
    .describe("How a change is validated before it is committed."),
  removedLeafs: z
    .enum(["empty", "with-value"])
    .exactOptional()
    .describe("with-value: send a removed leaf with its old value, for servers that check its type. Default: empty."),
  insertAttributes: z
    .enum(["standard", "junos"])
    .exactOptional()
    .describe('How an edit-config positions a list entry: with yang:insert (default), or insert="after" name="KEY".'),
  insertTest: z
    .string()
    .regex(/^(?:\/[\w.-]+)+$/, "expected a path without module names and keys")
    .exactOptional()
    .describe("A leaf of type empty in an ordered list. A device test inserts entries with it, and discards them."),
  startup: z.enum(["none", "copy-after-confirm"]).exactOptional(),
  save: z
    .union([
      z.enum(["if-advertised", "copy-config", "by-commit", "none", "not-needed"]),
      z.strictObject({
        rpc: z.string().regex(/^[A-Za-z_][\w.-]*:[A-Za-z_][\w.-]*$/, "expected module:name"),
        namespace: z.string().min(1),
        input: z.record(z.string().regex(/^[A-Za-z_][\w.-]*$/), z.string()).exactOptional(),
        success: z.string().min(1).exactOptional().describe("Text that the output of a successful save contains."),
      }),
    ])
    .exactOptional()
    .describe("How the running configuration is made to survive a reboot. Default: if-advertised."),
  busyRetrySeconds: seconds.describe(
    "Seconds to retry a busy device while other devices hold the change. Default: 30.",
  ),
  timeouts: z
    .strictObject({ request: seconds, read: seconds, commit: seconds })
    .exactOptional()
    .describe("Seconds to wait for a reply: to any request, to a read, to a commit or save."),
});

export type WriteRules = Readonly<z.output<typeof writeRules>>;

/** Milliseconds to wait for one reply. */
export interface ReplyTimeouts {
  readonly requestMs: number;
  readonly readMs: number;
  readonly commitMs: number;
}

const DEFAULT_REQUEST_SECONDS = 60;

export function replyTimeouts({ timeouts = {} }: { readonly timeouts?: WriteRules["timeouts"] }): ReplyTimeouts {
  const { request = DEFAULT_REQUEST_SECONDS, read = request, commit = request } = timeouts;
  return { requestMs: request * 1000, readMs: read * 1000, commitMs: commit * 1000 };
}

const DEFAULT_BUSY_RETRY_SECONDS = 30;

export function busyRetryMs({
  busyRetrySeconds = DEFAULT_BUSY_RETRY_SECONDS,
}: Pick<WriteRules, "busyRetrySeconds">): number {
  return busyRetrySeconds * 1000;
}

/** Is a device saved after a change? One without a setting of its own follows the `startup` field of its profile. */
export function isSavingEnabled(setting: boolean | undefined, { startup }: Pick<WriteRules, "startup">): boolean {
  return setting ?? startup === "copy-after-confirm";
}

/** Has a user stated that the device need not be saved, with `--no-save` or in its profile? */
export function isSaveWaived(setting: boolean | undefined, { save }: Pick<WriteRules, "save">): boolean {
  return setting === false || save === "not-needed";
}
