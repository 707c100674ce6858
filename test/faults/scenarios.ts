/** The faults of the matrix. Requests are addressed by role, so most scenarios apply to every protocol. */
import type { Quirk } from "../../simulator/datastore/quirks.ts";
import type { Fault, FaultAction } from "../../simulator/faults/faults.ts";
import type { RpcRecord } from "../../simulator/rpc-log.ts";
import { eventually } from "../support/eventually.ts";
import { type Scenario, fault, rejects } from "./cell.ts";
import { MTU, STRUCTURE_CHANGE, contactXml, linkXml } from "./changes.ts";
import { FOREIGN_DRAFT, OUT_OF_BAND } from "./invariants.ts";
import type { Trial } from "./trial.ts";

const APPLIED = ["applied"] as const;
const UNTOUCHED = ["not-applied"] as const;
const UNDONE = ["rolled-back", "compensated"] as const;
const UNCHANGED = [...UNTOUCHED, ...UNDONE];
const WHEN = ["before", "after"] as const;
const ONCE_CHANGED: Partial<Fault> = { while: { path: MTU, value: "9000" } };

/** The requests that change a device. */
const STEPS: readonly (Scenario & { readonly operation: string; readonly only?: Partial<Fault> })[] = [
  { name: "the write", operation: "write" },
  { name: "the confirm", operation: "confirm", needs: ["timer"] },
  { name: "the save", operation: "save", needs: ["save"] },
  { name: "the cancel", operation: "cancel", needs: ["two-phase"], aborts: true, outcomes: UNDONE },
  {
    name: "the compensation",
    operation: "write",
    only: ONCE_CHANGED,
    needs: ["compensation"],
    aborts: true,
    outcomes: UNDONE,
  },
];

function atEachStep(name: string, action: FaultAction): Scenario[] {
  return STEPS.map(({ operation, only, ...step }) => ({
    ...step,
    name: `${name} ${step.name}`,
    faults: [fault(operation, action, only)],
  }));
}

export const NO_FAULT: Scenario = { name: "no fault", outcomes: APPLIED };

/** The session drops at each request of an undisturbed apply. For a read or a logout, before and after are the same. */
export function droppedSessions(requests: readonly RpcRecord[]): Scenario[] {
  const hasEffect = ({ role, operation }: RpcRecord): boolean =>
    role !== "read" && role !== "discover" && operation !== "close-session";
  return requests.flatMap((request, index) =>
    WHEN.filter((when) => when === "before" || hasEffect(request)).map((when) => ({
      name: `session dropped ${when} request ${index + 1} (${request.operation})`,
      faults: [fault("*", { kind: "drop-session", when }, { occurrence: index + 1 })],
    })),
  );
}

/** The subject holds a request until the test has interrupted Tenure. */
export const INTERRUPTIONS: readonly Scenario[] = WHEN.flatMap((when) => atEachStep(when, { kind: "hold", when }));

const TRANSPORT: readonly Scenario[] = [
  ...atEachStep("lost reply to", { kind: "lose-reply" }),
  ...WHEN.flatMap((when) => atEachStep(`session dropped ${when}`, { kind: "drop-session", when })).filter(
    ({ aborts }) => aborts,
  ),
  {
    name: "case 137: slow reply to the write",
    faults: [fault("write", { kind: "delay", milliseconds: 2000 })],
    outcomes: APPLIED,
  },
  {
    name: "slow preflight",
    needs: ["all-or-nothing"],
    faults: [fault("read", { kind: "delay", milliseconds: 3000 })],
    outcomes: APPLIED,
  },
  {
    name: "case 125: confirm stuck until the neighbour is saved",
    needs: ["two-phase"],
    faults: [fault("confirm", { kind: "hold", when: "before" })],
    afterApproval: releaseAfterNeighbour,
    outcomes: APPLIED,
  },
];

async function releaseAfterNeighbour(trial: Trial): Promise<void> {
  await trial.held();
  await eventually("invariant 7: the neighbour's save", () =>
    trial.neighbour.events().find(({ kind }) => kind === "save"),
  );
  trial.release();
}

const DENY: FaultAction = { kind: "deny-lock", session: 99 };
const REFUSALS: readonly Scenario[] = [
  { name: "lock denied once", needs: ["locks"], faults: [fault("lock", DENY)], outcomes: APPLIED },
  {
    name: "lock always denied",
    needs: ["locks"],
    faults: [fault("lock", DENY, { occurrence: "every" })],
    outcomes: UNTOUCHED,
    reports: /lock/u,
  },
  {
    name: "validate fails",
    needs: ["candidate"],
    faults: [rejects("validate")],
    outcomes: UNTOUCHED,
    reports: /injected/u,
  },
  { name: "commit fails", faults: [rejects("write")], outcomes: UNCHANGED, reports: /injected/u },
  {
    name: "commit answered ok and ignored",
    faults: [fault("write", { kind: "ignore" }, { occurrence: "every" })],
    outcomes: UNCHANGED,
  },
  {
    name: "second operation refused",
    faults: [
      fault(
        "*",
        { kind: "refuse-edit", path: MTU, tag: "invalid-value", message: "injected failure" },
        { occurrence: "every" },
      ),
    ],
    outcomes: UNCHANGED,
    reports: /injected/u,
  },
  {
    name: "commit warns",
    needs: ["locks"],
    faults: [fault("write", { kind: "warn", message: "link will flap" })],
    outcomes: APPLIED,
    reports: /link will flap/u,
  },
  {
    name: "case 135: confirm refused",
    needs: ["timer"],
    quirks: ["lock-ignores-pending-commit"],
    faults: [rejects("confirm")],
    outcomes: UNDONE,
  },
  { name: "case 124: save fails", needs: ["save"], faults: [rejects("save")], outcomes: APPLIED, reports: /injected/u },
  { name: "the neighbour fails", aborts: true, outcomes: UNDONE },
];

const ALWAYS_ONCE_CHANGED: Partial<Fault> = { ...ONCE_CHANGED, occurrence: "every" };
const RESET: FaultAction = { kind: "drop-session", when: "before" };
const LOCK_OUTS: readonly Scenario[] = [
  { name: "the change rejects new logins", faults: [rejects("login", ONCE_CHANGED)] },
  {
    name: "the change cuts all access",
    faults: [
      fault("login", RESET, ALWAYS_ONCE_CHANGED),
      fault("*", RESET, { ...ALWAYS_ONCE_CHANGED, id: "open sessions" }),
    ],
  },
].flatMap((scenario) => [
  { ...scenario, locksOut: true, needs: ["timer"], outcomes: UNDONE },
  { ...scenario, locksOut: true, needs: ["direct"], outcomes: ["compensated", "unknown"] },
]);

const EDIT_AFTER_WRITE = fault("write", {
  kind: "edit",
  when: "after",
  datastore: "running",
  config: contactXml(OUT_OF_BAND),
});

async function overwriteBeforeAbort({ subject, neighbour }: Trial): Promise<void> {
  await eventually("the neighbour's write", () => neighbour.heldBy("hold") > 0 || undefined);
  subject.edit(linkXml("<mtu>1234</mtu>"));
  neighbour.releaseFault("hold");
}

const draft = ({ subject }: Trial): void => subject.edit(contactXml(FOREIGN_DRAFT), { datastore: "candidate" });
const OTHER_USERS: readonly Scenario[] = [
  {
    name: "out-of-band edit before approval",
    beforeApproval: ({ subject }) => subject.edit(contactXml(OUT_OF_BAND)),
    outcomes: UNTOUCHED,
    keeps: OUT_OF_BAND,
  },
  { name: "out-of-band edit after the write", faults: [EDIT_AFTER_WRITE] },
  {
    name: "out-of-band edit before an abort",
    faults: [EDIT_AFTER_WRITE],
    aborts: true,
    outcomes: UNDONE,
  },
  {
    name: "out-of-band edit of a written leaf",
    needs: ["compensation"],
    aborts: true,
    beforeApproval: ({ neighbour }) =>
      neighbour.setFaults([...neighbour.faults(), fault("write", { kind: "hold", when: "before" })]),
    afterApproval: overwriteBeforeAbort,
    outcomes: ["compensation-refused"],
    keeps: "1234",
  },
  { name: "foreign candidate edit", needs: ["candidate"], beforeApproval: draft, outcomes: UNTOUCHED },
  {
    name: "case 47: foreign candidate edit, lock granted",
    needs: ["candidate"],
    quirks: ["lock-ignores-dirty-candidate", "unlock-keeps-candidate"],
    beforeApproval: draft,
    outcomes: UNTOUCHED,
  },
  {
    name: "case 125: foreign candidate edit before the confirm",
    needs: ["candidate", "two-phase"],
    quirks: ["dirty-candidate-lock-fails"],
    faults: [
      fault(
        "close-session",
        { kind: "edit", when: "before", datastore: "candidate", config: contactXml(FOREIGN_DRAFT) },
        ONCE_CHANGED,
      ),
    ],
    outcomes: UNDONE,
  },
];

const NETOPEER2: readonly Quirk[] = [
  "no-implicit-deletes",
  "case-switch-in-one-edit-fails",
  "candidate-checked-late",
  "dirty-candidate-lock-fails",
];
const CLIXON: readonly Quirk[] = ["insert-replaces-entry", "cancel-leaves-candidate"];
const HABITS: readonly Scenario[] = [
  {
    name: "case 120: ok to a confirm after the timer",
    needs: ["timer"],
    quirks: ["anyone-confirms"],
    faults: [fault("confirm", { kind: "fire-timer", when: "before" })],
    outcomes: UNDONE,
  },
  {
    name: "case 121: the old case stays in the candidate",
    needs: ["candidate"],
    quirks: NETOPEER2,
    change: STRUCTURE_CHANGE,
    outcomes: APPLIED,
  },
  {
    name: "case 122: a move replaces the entry",
    needs: ["locks"],
    quirks: CLIXON,
    change: STRUCTURE_CHANGE,
    outcomes: APPLIED,
  },
  {
    name: "case 123: undo leaves the candidate dirty",
    needs: ["candidate"],
    quirks: CLIXON,
    change: STRUCTURE_CHANGE,
    aborts: true,
    outcomes: UNDONE,
  },
  {
    name: "a confirmed commit survives its session",
    needs: ["self-guarded"],
    quirks: ["commit-survives-session"],
    faults: [fault("write", { kind: "drop-session", when: "after" })],
  },
];

const REBOOTS = WHEN.flatMap((when) => atEachStep(`reboot ${when}`, { kind: "reboot", when }));

export const DEVICE_FAULTS: readonly Scenario[] = [
  ...LOCK_OUTS,
  ...REFUSALS,
  ...OTHER_USERS,
  ...TRANSPORT,
  ...HABITS,
  ...REBOOTS,
];
