/** The steps of a sequence, and how often each is drawn. */
import fc from "fast-check";
import { DEVICES, type Instance } from "./reference.ts";

export const SERVICES = ["s1", "s2", "s3", "s4"];

export type Policy = "all-or-nothing" | "per-device";

export interface Planning {
  readonly policy: Policy;
  /** What happens to the plan: it stays open, or is approved, perhaps while a device is down. */
  readonly fate: "open" | "approved" | { readonly down: string };
  readonly isPreviewed: boolean;
  /** An agent makes the request, if it is one that an agent can make. */
  readonly byAgent?: boolean;
}

export type FileEdit =
  | { readonly kind: "none" | "delete" | "move" | "rename" }
  | { readonly kind: "leaf"; readonly leaf: string; readonly value: string | undefined }
  | { readonly kind: "fields"; readonly fields: Partial<Instance> };

/** `pick` chooses among the plans or revisions that the step applies to, from the newest. */
export type Request =
  | {
      readonly kind: "put";
      readonly service: string;
      readonly edit: FileEdit;
      readonly of: "file" | "directory" | "commit";
      readonly repair: boolean | readonly string[];
    }
  | { readonly kind: "put-document"; readonly document: "nested" | "limit"; readonly value: string }
  | { readonly kind: "refresh-service"; readonly service: string }
  | { readonly kind: "remove"; readonly service: string; readonly keep: boolean }
  | { readonly kind: "edit"; readonly place: string; readonly value: string | undefined }
  | { readonly kind: "rollback" | "revert" | "refresh-plan"; readonly pick: number }
  | { readonly kind: "enforce"; readonly device: string }
  | { readonly kind: "decommission" }
  /** Changes the variable in NetBox first. */
  | { readonly kind: "sync"; readonly value: string }
  /** Changes the node out of band first. */
  | { readonly kind: "accept"; readonly place: string; readonly value: string | undefined };

export type Step =
  | (Request & Planning)
  | { readonly kind: "approve" | "retry"; readonly pick: number }
  | {
      readonly kind: "out-of-band";
      readonly place: string;
      readonly value: string | undefined;
      readonly isChecked: boolean;
    }
  /** A change is made on a device and imported. The store then loses the import, and that is accepted. */
  | { readonly kind: "lose"; readonly place: string; readonly value: string | undefined }
  | { readonly kind: "import" | "drift"; readonly device: string }
  | { readonly kind: "variable"; readonly device: string; readonly value: string }
  /** These two switch back if they are repeated. */
  | { readonly kind: "down"; readonly device: string }
  | { readonly kind: "pause"; readonly subject: string };

const { constant, constantFrom } = fc;
const record = <T>(fields: { [Key in keyof T]: fc.Arbitrary<T[Key]> }): fc.Arbitrary<T> =>
  fc.record(fields, { noNullPrototype: true }) as fc.Arbitrary<T>;

function weighted<T>(...choices: readonly (readonly [number, fc.Arbitrary<T>])[]): fc.Arbitrary<T> {
  return fc.oneof(...choices.filter(([weight]) => weight > 0).map(([weight, arbitrary]) => ({ weight, arbitrary })));
}

const sometimes = (inTen: number): fc.Arbitrary<boolean> =>
  weighted([10 - inTen, constant(false)], [inTen, constant(true)]);
const device = constantFrom<string>(...DEVICES);
const value = constantFrom("1", "2", "3");
const valueOrNone = weighted<string | undefined>([4, value], [1, constant(undefined)]);
const pick = weighted([3, constant(0)], [2, fc.integer({ min: 1, max: 3 })]);

/** Most sequences stay with a few features, so that their steps meet. */
interface Theme {
  readonly weights: Partial<Record<Step["kind"], number>>;
  /** The first steps, which set the scene. */
  readonly opening?: fc.Arbitrary<Step[]>;
  readonly services: readonly string[];
  readonly places: readonly string[];
  readonly edits: fc.Arbitrary<FileEdit>;
  /** The weights of `open`, `approved` and `down`. */
  readonly fates: readonly [number, number, number];
  readonly perDevice: number;
}

const leafEdit = record({ kind: constant("leaf" as const), leaf: constantFrom("a", "b", "c"), value: valueOrNone });
const fieldEdit = (...fields: readonly Partial<Instance>[]): fc.Arbitrary<FileEdit> =>
  constantFrom(...fields).map((each) => ({ kind: "fields", fields: each }));
const targetEdit = fieldEdit(
  ...[["core"], ["e1"], ["e2"], ["core", "e1"], ["e1", "e2"]].map((targets) => ({ targets })),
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

const OWNED = ["core a", "core b", "e1 a", "e1 b", "e1 c", "e2 c"];
const PLACES = [...OWNED, "e2 a", "e1 n", "e2 v", "e2 vlan=100", "e1 vlan=101"];

export const APPROVED: Planning = { policy: "per-device", fate: "approved", isPreviewed: false };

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

const EVERYTHING: Theme = {
  weights: {
    ...{
      put: 10,
      "put-document": 2,
      "refresh-service": 2,
      remove: 2,
      edit: 3,
      rollback: 2,
      revert: 2,
      "refresh-plan": 2,
    },
    ...{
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
    },
  },
  services: SERVICES,
  places: PLACES,
  edits: anyEdit,
  fates: [2, 5, 2],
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
    fates: [1, 8, 1],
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
    fates: [1, 2, 6],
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
      lose: 1,
      "refresh-plan": 1,
      import: 1,
      "out-of-band": 1,
    },
    fates: [6, 3, 1],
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
    fates: [1, 8, 1],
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

export function stepOf({ weights, services, places, edits, fates, perDevice }: Theme): fc.Arbitrary<Step> {
  const [service, place] = [constantFrom(...services), constantFrom(...places)];
  const planning = {
    policy: sometimes(perDevice).map((each) => (each ? "per-device" : "all-or-nothing")),
    fate: weighted<Planning["fate"]>(
      [fates[1], constant("approved")],
      [fates[0], constant("open")],
      [fates[2], record({ down: device })],
    ),
    isPreviewed: sometimes(1),
    byAgent: sometimes(3),
  };
  const repair = weighted<boolean | string[]>(
    [5, constant(false)],
    [2, constant(true)],
    [1, service.map((each) => [each])],
  );
  const fields: Record<Step["kind"], Record<string, fc.Arbitrary<unknown>>> = {
    put: { service, edit: edits, of: constantFrom("directory", "file", "commit"), repair, ...planning },
    "put-document": { document: constantFrom("nested", "limit"), value, ...planning },
    "refresh-service": { service, ...planning },
    remove: { service, keep: sometimes(2), ...planning },
    edit: { place, value: valueOrNone, ...planning },
    rollback: { pick, ...planning },
    revert: { pick, ...planning },
    "refresh-plan": { pick, ...planning },
    enforce: { device, ...planning },
    accept: { place, value: valueOrNone, ...planning },
    approve: { pick },
    retry: { pick },
    "out-of-band": { place, value: valueOrNone, isChecked: sometimes(6) },
    lose: { place, value: valueOrNone },
    import: { device },
    drift: { device },
    decommission: planning,
    sync: { value, ...planning },
    variable: { device: constantFrom("core", "e1"), value },
    down: { device },
    pause: { subject: weighted([2, service], [1, device]) },
  };
  const kinds = Object.entries(weights) as [Step["kind"], number][];
  return weighted(
    ...kinds.map(
      ([kind, weight]) => [weight, record({ kind: constant(kind), ...fields[kind] }) as fc.Arbitrary<Step>] as const,
    ),
  );
}
