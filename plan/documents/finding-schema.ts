/** The stored form of a section's findings. */
import * as z from "zod/mini";
import { UNMANAGED_REASONS } from "../../model/unmanaged.ts";
import { anyJson, count, optional, text, texts } from "./fields.ts";
import { operationLines } from "./section-write.ts";
import { insert } from "./operation-parts.ts";

const path = text;
const written = z.enum(["set", "unset"]);

export const finding = z.discriminatedUnion("kind", [
  /**
   * Both sides have the same value in effect, but only one has it written (RFC 6243). No drift; an operation only under `pin`.
   * `desired` and `observed` say whether the node is written there.
   */
  z.strictObject({ kind: z.literal("explicitness"), path, value: anyJson, desired: written, observed: written }),
  /** The server reports another value as its default than the schema promises; removing a leaf cannot change that. */
  z.strictObject({ kind: z.literal("server-default"), path, schemaDefault: anyJson, found: anyJson }),
  /** Desired state has a node whose `when` is false there, so that no device takes it (RFC 7950, 8.3.1): what it has at that place is left alone. */
  z.strictObject({ kind: z.literal("when-false"), path, when: text }),
  /**
   * The leaf-list has values on one side only: its default values go out of use as the first value comes, or come into use as the last one goes.
   */
  z.strictObject({ kind: z.literal("leaf-list-defaults"), path, value: anyJson, use: z.enum(["begins", "ends"]) }),
  /**
   * The two sides cannot be told apart or together: secrets sealed under different keys, a secret that the device shows with another text at
   * each read, opaque content in two encodings, a default that selects its case by being written on a device that never shows defaults.
   */
  z.strictObject({
    kind: z.literal("unverifiable"),
    path,
    reason: z.enum(["secret-key", "secret-text", "opaque-encoding", "trimmed-default"]),
  }),
  /**
   * The device differs from the goal here, and nothing is sent about it. `found` is what it has, where that is no secret.
   * - `device-made`: it makes such a node by itself; desired state can take it.
   * - `undeletable`: its kind never lets go of such a node. `delete-refused`: this device refused to, in the words of `message`.
   * - `needed`: desired state lacks it, but `by` refers to it, and the device keeps that. Desired state can take it.
   * - `reserved`: desired state names what is the device's own business.
   * - `secret-changed`: the secret is the desired one, and the device shows another text than it did when it was given that.
   */
  z.strictObject({
    kind: z.literal("left-alone"),
    path,
    reason: z.enum(["device-made", "undeletable", "delete-refused", "needed", "reserved", "secret-changed"]),
    found: optional(anyJson),
    message: optional(text),
    by: optional(text),
  }),
  /**
   * A node outside the managed scope. `differs`: it is desired, but deactivated on the device. `unverified`: it is
   * desired, but cannot be compared. `deleted`: the operations delete it. `changed`: its content is not the
   * accepted one.
   */
  z.strictObject({
    kind: z.literal("unmanaged"),
    path,
    reason: z.enum(UNMANAGED_REASONS),
    message: text,
    effect: optional(z.enum(["differs", "unverified", "deleted", "changed"])),
  }),
  z.strictObject({ kind: z.literal("read-warning"), code: text, path, message: text, count }),
  /** A service gives this secret as a literal, which its stored document keeps. */
  z.strictObject({ kind: z.literal("secret-literal"), path, message: text }),
  /** The number of modules outside the profile's model family. */
  z.strictObject({ kind: z.literal("excluded-modules"), path, count }),
  /** The operations on these paths need each other in a circle: only one atomic edit can carry them. */
  z.strictObject({ kind: z.literal("reference-cycle"), paths: texts }),
  /**
   * The device differs from the goal that the change starts from. `touched`: on or below a path that the change itself writes, so its
   * operation overwrites the found value; `unrelated`: elsewhere, left alone. `expected` and `found` are absent where the node is.
   */
  z.strictObject({
    kind: z.literal("drift"),
    scope: z.enum(["touched", "unrelated"]),
    op: z.enum(["create", "replace", "delete", "move"]),
    path,
    expected: optional(anyJson),
    found: optional(anyJson),
    /** Where desired state puts it, once it takes over the order of the device. */
    insert: optional(insert),
    /** The device is as it was wanted at this revision: what desired state got since, and nobody sent, goes when it takes over, or stays unsent if `unrelated`. 0: another plan wrote it. */
    undoes: optional(count),
    /** On a CLI device: `before` is running, and `after` is desired. */
    lines: optional(operationLines),
  }),
  /**
   * Outside of the paths that a drift plan was narrowed to, and in it all the same, because `for` cannot do without:
   * - `ancestor`: the entry or container that it stands in, with its keys and what is mandatory there;
   * - `case`: part of a choice that takes another case, as a whole (RFC 7950, 7.9);
   * - `user-order`: the order of the list that it stands in, one value for all entries;
   * - `referenced`: it refers to this;
   * - `referrer`: this refers to it, and it goes;
   * - `demanding`: this cannot stand without it, and it goes.
   */
  z.strictObject({
    kind: z.literal("taken-along"),
    path,
    reason: z.enum(["ancestor", "case", "user-order", "referenced", "referrer", "demanding"]),
    for: text,
  }),
  /**
   * After this plan the device's configuration breaks a rule of its own modules that it keeps today: a `must`, a missing leafref target, ...
   * `code` is the validator's word for the rule, `message` its sentence; `errorAppTag` is what a server would answer with. `severity`
   * stands where a validation policy calls it an error; a change is refused for those.
   */
  z.strictObject({
    kind: z.literal("validation"),
    code: text,
    path,
    message: text,
    errorAppTag: optional(text),
    severity: optional(z.enum(["error"])),
  }),
  /**
   * The configuration does not show by which address or as which user Tenure comes in: one that is translated on the way, one that a directory
   * knows. So an operation that cuts it off may stand there without the class `management-path`.
   */
  z.strictObject({ kind: z.literal("management-path-unknown"), path, missing: z.array(z.enum(["address", "user"])) }),
  /** So many rules are broken already and stay broken: public models contain constraints that real configurations fail. */
  z.strictObject({ kind: z.literal("validation-standing"), path, count }),
]);
