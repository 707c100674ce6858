/** How often each step is drawn. */
import * as fc from "fast-check";
import { ACL_PLACES } from "./access-list.ts";
import { CLI, DEVICES, type Instance, NATIVE } from "./reference.ts";
import { PHRASES } from "./searching.ts";
import { ROTATION_FAULTS, SUSPENDED_BEFORE, APPROVED, type FileEdit, type Planning, type Step } from "./steps.ts";

const SERVICES = ["s1", "s2", "s3", "s4", "s5", NATIVE];

const { constant, constantFrom } = fc;
export const record = <T>(fields: { [Key in keyof T]: fc.Arbitrary<T[Key]> }): fc.Arbitrary<T> =>
  fc.record(fields, { noNullPrototype: true }) as fc.Arbitrary<T>;

export function weighted<T>(...choices: readonly (readonly [number, fc.Arbitrary<T>])[]): fc.Arbitrary<T> {
  return fc.oneof(...choices.filter(([weight]) => weight > 0).map(([weight, arbitrary]) => ({ weight, arbitrary })));
}

export const sometimes = (inTen: number): fc.Arbitrary<boolean> =>
  weighted([10 - inTen, constant(false)], [inTen, constant(true)]);
const device = constantFrom<string>(...DEVICES);
const value = constantFrom("1", "2", "3");
const valueOrNone = weighted<string | undefined>([4, value], [1, constant(undefined)]);
const condition = constantFrom("hold" as const, "window" as const);
const pick = weighted([3, constant(0)], [2, fc.integer({ min: 1, max: 3 })]);

/** Most sequences stay with a few features, so that their steps meet. */
interface Theme {
  readonly weights: Partial<Record<Step["kind"], number>>;
  /** The first steps, which set the scene. */
  readonly opening?: fc.Arbitrary<Step[]>;
  readonly services: readonly string[];
  readonly places: readonly string[];
  readonly edits: fc.Arbitrary<FileEdit>;
  readonly fates: Partial<
    Record<
      "open" | "approved" | "down" | "held" | "overlapping" | "disturbed" | "suspended" | "frozen" | "lasting",
      number
    >
  >;
  readonly perDevice: number;
  /** How many of ten requests ask for a state check. */
  readonly checked?: number;
}

const leafEdit = record({ kind: constant("leaf" as const), leaf: constantFrom("a", "b", "c"), value: valueOrNone });
const fieldEdit = (...fields: readonly Partial<Instance>[]): fc.Arbitrary<FileEdit> =>
  constantFrom(...fields).map((each) => ({ kind: "fields", fields: each }));
const targetEdit = fieldEdit(
  { targets: ["core"] },
  { targets: ["e1"] },
  { targets: ["e2"] },
  { targets: ["core", "e1"] },
  { targets: ["e1", "e2"] },
  { targets: [CLI, "e1"] },
);
const fileEdit = (...kinds: readonly ("none" | "delete" | "move" | "rename")[]): fc.Arbitrary<FileEdit> =>
  constantFrom(...kinds).map((kind) => ({ kind }));
const intentEdit = fieldEdit({ onRemove: "keep" }, { onRemove: "restore" }, { adopt: true });
const anyEdit = weighted<FileEdit>(
  [5, leafEdit],
  [2, targetEdit],
  [4, fileEdit("none", "delete", "move", "rename")],
  [1, intentEdit],
  [
    3,
    fieldEdit(
      { pooled: true },
      { pooled: undefined },
      { nested: true },
      { variable: true },
      { team: "red" },
      { team: undefined },
    ),
  ],
);

const listEdit = fc
  .tuple(
    fc.shuffledSubarray(["w", "x", "y", "z"], { minLength: 1 }),
    fc.array(constantFrom("1", "1", "2"), { minLength: 4, maxLength: 4 }),
  )
  .map(([keys, actions]): FileEdit => ({ kind: "list", entries: keys.map((key, at) => key + actions[at]).join(" ") }));
const nativeEdit = weighted(
  [6, listEdit],
  [3, fileEdit("none", "delete", "move", "rename")],
  [2, fieldEdit({ targets: ["e1"] }, { targets: ["core", "e1"] }, { onRemove: "keep" }, { team: "red" })],
);
/** Several lines of the CLI device change in one plan. */
const linesEdit = fieldEdit(
  { values: { a: "1" } },
  { values: { a: "2", b: "2" } },
  { values: { a: "1", b: "1", c: "1" } },
);

const LINES = ["cli a", "cli b", "cli c"];
const LISTS = ["e1 rule.x", "e2 rule.y", "e1 rule.w", "e1 order"];
const OWNED = ["core a", "core b", "e1 a", "e1 b", "e1 c", "e2 c"];
const PLACES = [...OWNED, ...LINES, ...LISTS, "e2 a", "e1 n", "e2 v", "e2 vlan=100", "e1 vlan=101"];

const override = fc
  .tuple(
    constantFrom("edit" as const, "accept" as const),
    constantFrom(...OWNED),
    constantFrom("2", undefined),
    sometimes(4),
  )
  .map(([kind, place, value, isPaused]): Step[] => [
    { kind, place, value, ...APPROVED },
    ...(isPaused ? [{ kind: "pause", subject: place.endsWith("c") ? "s2" : "s1" } as const] : []),
  ]);
const outage = constantFrom("core", "core", "e1", "e2").map((each): Step[] => [{ kind: "down", device: each }]);
/** Two plans take the same value, and the second is applied. */
const rivals = fc.shuffledSubarray(["s3", "s4"], { minLength: 2 }).map((services) =>
  services.map((service, index): Step => {
    const fate = index === 0 ? "open" : "approved";
    return { kind: "put", service, edit: { kind: "none" }, of: "file", repair: false, ...APPROVED, fate };
  }),
);

/** The put of an edit that changes a device. */
const changingPut = constantFrom<{ service: string; edit: FileEdit }>(
  { service: "s1", edit: { kind: "leaf", leaf: "b", value: "2" } },
  { service: "s2", edit: { kind: "leaf", leaf: "c", value: undefined } },
  { service: "s5", edit: { kind: "leaf", leaf: "a", value: "2" } },
  { service: NATIVE, edit: { kind: "list", entries: "w1 z2 x1" } },
).map((change) => ({ kind: "put" as const, ...change, repair: false, ...APPROVED }));
const heldPut = fc
  .tuple(changingPut, constantFrom("commit" as const, "directory" as const, "file" as const), condition)
  .map(([put, of, fate]): Step[] => [{ ...put, of, fate }]);
const newerPut = changingPut.map((put): Step[] => [{ ...put, of: "document" }]);
const openOverride = constantFrom("core a", "e2 c", "e2 rule.y").map((place): Step[] => [
  { kind: "edit", place, value: "3", ...APPROVED, policy: "all-or-nothing", fate: "open" },
]);

/** The CLI device gets an NTP server to negate. With a service's server, each of its prefixes also has only one port left. */
const ntpServer = weighted<Step[]>(
  [
    3,
    fieldEdit({ pooled: true, values: { a: "3", b: "1", c: "1" } }).map((edit) => [
      { kind: "put", service: "s5", edit, of: "file", repair: false, ...APPROVED },
    ]),
  ],
  [1, constant([{ kind: "accept", place: "cli vlan=101", value: "101", ...APPROVED }])],
);

const EVERYTHING: Theme = {
  weights: {
    put: 10,
    "put-document": 2,
    "refresh-service": 2,
    remove: 2,
    edit: 3,
    rollback: 2,
    revert: 2,
    "refresh-plan": 2,
    enforce: 1,
    accept: 2,
    approve: 4,
    retry: 2,
    "out-of-band": 2,
    import: 1,
    drift: 1,
    variable: 1,
    sync: 1,
    decommission: 1,
    down: 3,
    pause: 2,
    release: 2,
    cancel: 1,
    lift: 1,
    permission: 1,
    search: 2,
  },
  services: SERVICES,
  places: PLACES,
  edits: anyEdit,
  fates: { open: 2, approved: 5, down: 2, held: 1, overlapping: 1, suspended: 1, lasting: 3 },
  perDevice: 5,
};

export const THEMES = {
  everything: EVERYTHING,
  overrides: {
    ...EVERYTHING,
    opening: override,
    weights: {
      put: 9,
      edit: 3,
      accept: 3,
      "out-of-band": 2,
      import: 1,
      revert: 1,
      "refresh-service": 1,
      pause: 3,
      down: 1,
      approve: 1,
    },
    places: OWNED,
    fates: { open: 1, approved: 8, down: 1, held: 1, overlapping: 1 },
  },
  "dead devices": {
    ...EVERYTHING,
    opening: outage,
    services: ["s1", "s1", "s2", "s3"],
    weights: {
      put: 6,
      edit: 2,
      remove: 1,
      down: 5,
      retry: 3,
      "refresh-plan": 3,
      revert: 2,
      rollback: 1,
      approve: 2,
      enforce: 1,
    },
    perDevice: 8,
  },
  pools: {
    ...EVERYTHING,
    opening: weighted([2, rivals], [1, constant([])]),
    weights: { put: 4, remove: 7, approve: 4, revert: 2, rollback: 2, retry: 1, drift: 1 },
    services: ["s2", "s3", "s4"],
    edits: weighted(
      [4, fileEdit("none")],
      [1, fileEdit("delete")],
      [2, fieldEdit({ pooled: true }, { pooled: undefined })],
      [1, targetEdit],
    ),
    fates: { open: 1, approved: 2, down: 6, held: 1, overlapping: 1, lasting: 2 },
    perDevice: 9,
  },
  "open plans": {
    ...EVERYTHING,
    weights: {
      put: 6,
      "put-document": 2,
      edit: 3,
      remove: 2,
      rollback: 1,
      revert: 1,
      accept: 1,
      enforce: 1,
      approve: 8,
      release: 2,
      cancel: 1,
      lose: 1,
      "refresh-plan": 1,
      import: 1,
      "out-of-band": 1,
    },
    fates: { open: 6, approved: 3, down: 1, held: 1, overlapping: 1 },
  },
  inputs: {
    ...EVERYTHING,
    weights: {
      put: 6,
      "put-document": 3,
      variable: 2,
      sync: 4,
      "refresh-service": 3,
      edit: 2,
      approve: 2,
      rollback: 1,
      revert: 1,
      down: 1,
      pause: 1,
    },
    places: ["e1 n", "e2 n", "e1 v", "e2 v", "e1 a"],
    edits: weighted([1, anyEdit], [1, fieldEdit({ nested: true }, { variable: true }, { nested: undefined })]),
  },
  "life cycle": {
    ...EVERYTHING,
    weights: {
      put: 12,
      decommission: 2,
      remove: 2,
      edit: 2,
      accept: 1,
      revert: 2,
      rollback: 1,
      approve: 1,
      down: 1,
      pause: 1,
    },
    edits: weighted([4, intentEdit], [5, fileEdit("delete", "move", "rename")], [2, leafEdit], [1, targetEdit]),
    fates: { open: 1, approved: 8, down: 1, held: 1, overlapping: 1 },
  },
  "ordered list": {
    ...EVERYTHING,
    weights: {
      put: 9,
      edit: 2,
      accept: 2,
      "out-of-band": 2,
      remove: 1,
      revert: 2,
      rollback: 1,
      enforce: 1,
      "refresh-service": 1,
      approve: 1,
      retry: 1,
      release: 1,
    },
    services: [NATIVE],
    places: LISTS,
    fates: { open: 1, approved: 8, down: 1, held: 1, overlapping: 1, lasting: 3 },
  },
  "command line": {
    ...EVERYTHING,
    opening: ntpServer,
    weights: {
      put: 7,
      edit: 6,
      accept: 1,
      "out-of-band": 2,
      remove: 1,
      revert: 2,
      rollback: 1,
      enforce: 1,
      approve: 3,
      retry: 2,
      permission: 2,
      dialect: 2,
      rotate: 1,
      down: 1,
      negate: 4,
      "refresh-plan": 1,
      search: 2,
    },
    services: ["s5", "s5", "s5", "s1"],
    places: [...LINES, ...ACL_PLACES],
    checked: 8,
    fates: { ...EVERYTHING.fates, disturbed: 4 },
    edits: weighted([2, linesEdit], [3, anyEdit], [1, fieldEdit({ targets: [CLI, "core"] })]),
  },
  "held plans": {
    ...EVERYTHING,
    opening: heldPut,
    weights: {
      put: 9,
      edit: 2,
      release: 3,
      cancel: 2,
      lift: 1,
      approve: 1,
      retry: 2,
      "refresh-plan": 1,
      revert: 1,
      enforce: 1,
      down: 1,
    },
    fates: { open: 1, approved: 6, down: 1, held: 3, overlapping: 1, frozen: 3, lasting: 3 },
  },
  "newer puts": {
    ...EVERYTHING,
    opening: newerPut,
    weights: {
      put: 12,
      "put-document": 1,
      variable: 1,
      edit: 1,
      revert: 2,
      rollback: 1,
      remove: 1,
      approve: 1,
      "refresh-service": 1,
    },
    services: ["s1", "s2", "s5", NATIVE],
    fates: { open: 1, approved: 8, down: 1 },
  },
  overlaps: {
    ...EVERYTHING,
    opening: openOverride,
    weights: {
      edit: 6,
      put: 5,
      "put-document": 2,
      accept: 1,
      remove: 1,
      revert: 1,
      rollback: 1,
      decommission: 1,
      down: 1,
    },
    fates: { open: 1, overlapping: 9 },
    perDevice: 2,
  },
} satisfies Record<string, Theme>;

/** An opening shrinks to none. */
export function openingOf({ opening = constant([]) }: Theme): fc.Arbitrary<Step[]> {
  return fc.oneof(
    { withCrossShrink: true },
    { weight: 1, arbitrary: constant<Step[]>([]) },
    { weight: 9, arbitrary: opening },
  );
}

export function stepOf({ weights, services, places, edits, fates, perDevice, checked }: Theme): fc.Arbitrary<Step> {
  const service = constantFrom(...services);
  const place = constantFrom(...places);
  const planning = {
    policy: sometimes(perDevice).map((each) => (each ? "per-device" : "all-or-nothing")),
    fate: weighted<Planning["fate"]>(
      [fates.approved ?? 0, constant("approved")],
      [fates.open ?? 0, constant("open")],
      [fates.down ?? 0, record({ down: device })],
      [fates.held ?? 0, condition],
      [fates.overlapping ?? 0, constant("overlapping")],
      [fates.disturbed ?? 0, constant("disturbed")],
      [fates.frozen ?? 0, constant("frozen")],
      [fates.lasting ?? 0, constantFrom("carried", "late")],
      [1, constantFrom("low-disk", "low-disk-cancel")],
      [fates.suspended ?? 0, record({ suspendedBefore: constantFrom(...SUSPENDED_BEFORE) })],
    ),
    isPreviewed: sometimes(1),
    byAgent: sometimes(3),
    ...(checked !== undefined && {
      check: weighted<Planning["check"]>(
        [10 - checked, constant(undefined)],
        [checked, constantFrom("state", "state", "except")],
      ),
    }),
  };
  const repair = weighted<boolean | string[]>(
    [5, constant(false)],
    [2, constant(true)],
    [1, service.map((each) => [each])],
  );
  const fields: Record<Step["kind"], Record<string, fc.Arbitrary<unknown>>> = {
    put: { service, edit: edits, of: constantFrom("directory", "file", "commit", "document"), repair, ...planning },
    "put-document": { document: constantFrom("nested", "limit"), value, ...planning },
    "refresh-service": { service, ...planning },
    remove: { service, keep: sometimes(2), ...planning },
    edit: { place, value: valueOrNone, ...planning },
    negate: { servers: constantFrom("short", ["101"], ["102"], ["102", "101"]), ...planning },
    rollback: { pick, ...planning },
    revert: { pick, ...planning },
    "refresh-plan": { pick, ...planning },
    enforce: { device, ...planning },
    accept: { place, value: valueOrNone, ...planning },
    approve: { pick },
    retry: { pick },
    release: { pick },
    cancel: { pick },
    lift: { pick },
    permission: {},
    dialect: {},
    clock: { hours: constantFrom(-6, -3, 0, 3) },
    "low-disk": { device },
    rotate: { fault: constantFrom(...ROTATION_FAULTS) },
    "out-of-band": { place, value: valueOrNone, isChecked: sometimes(6) },
    lose: { place, value: valueOrNone },
    import: { device },
    drift: { device },
    pull: {},
    search: { phrases: fc.subarray(PHRASES, { minLength: 3, maxLength: 5 }) },
    decommission: planning,
    sync: { value, ...planning },
    variable: { device: constantFrom("core", "e1"), value },
    down: { device },
    pause: { subject: weighted([2, service], [1, device]) },
  };
  const kinds = Object.entries({ clock: 2, "low-disk": 1, ...weights }) as [Step["kind"], number][];
  const steps = weighted(
    ...kinds.map(
      ([kind, weight]) => [weight, record({ kind: constant(kind), ...fields[kind] }) as fc.Arbitrary<Step>] as const,
    ),
  );
  // The Native resource has edits of its own.
  return fc
    .tuple(steps, nativeEdit)
    .map(([step, edit]) => (step.kind === "put" && step.service === NATIVE ? { ...step, edit } : step));
}
