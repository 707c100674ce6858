/** The faults of the matrix. Requests are addressed by role, so most scenarios apply to every protocol. */
import assert from "node:assert/strict";
import type { Quirk } from "../../simulator/datastore/quirks.ts";
import type { Fault, FaultAction } from "../../simulator/faults/faults.ts";
import type { RpcRecord } from "../../simulator/rpc-log.ts";
import { eventually } from "../support/eventually.ts";
import { type Scenario, fault, rejects } from "./cell.ts";
import {
  ENTRY_CHANGE,
  LEAF_CHANGE,
  LEAF_LIST_CHANGE,
  MTU,
  STRUCTURE_CHANGE,
  contactXml,
  linkIs,
  linkXml,
} from "./changes.ts";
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
  {
    // If the confirm waited for this save, the neighbour's timer would expire before the save timed out.
    name: "a stuck save does not hold up the neighbour's confirm",
    needs: ["save"],
    faults: [fault("save", { kind: "hold", when: "after" })],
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
    name: "the edit works in preflight and is then ignored",
    needs: ["candidate", "all-or-nothing"],
    faults: [fault("edit-config", { kind: "ignore" }, { occurrence: 2 })],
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

const DESCRIPTION = "/lab:link/description";
const PEER = "/lab:link/peer[id='a']";
const REPORTED = [...UNDONE, "compensation-refused"] as const;
const STORE_AND_FAIL = { kind: "store-and-fail", tag: "operation-failed", message: "injected failure" } as const;
const HALF_WRITE = fault("write", { ...STORE_AND_FAIL, except: MTU });
const SECOND_DNS = "<dns>two</dns>";
const OTHER_CLIENT_FIRST = fault("write", {
  kind: "edit",
  when: "before",
  datastore: "running",
  config: linkXml(SECOND_DNS),
});

/** The device stores or shows something other than what it was sent. */
export const WRITE_HABITS: readonly Scenario[] = [
  { name: "half of the write is applied", faults: [HALF_WRITE], reports: /injected/u },
  {
    name: "case 170: half of the write is applied and blocks logins",
    needs: ["direct", "locks"],
    faults: [HALF_WRITE, rejects("login", { while: { path: DESCRIPTION } })],
    locksOut: true,
    outcomes: ["compensated"],
    reports: /injected/u,
  },
  {
    name: "case 173: a confirm is acknowledged and ignored",
    needs: ["two-phase", "locks"],
    faults: [fault("confirm", { kind: "ignore" })],
  },
  {
    name: "case 173: every confirm is acknowledged and ignored",
    needs: ["two-phase", "locks"],
    faults: [fault("confirm", { kind: "ignore" }, { occurrence: "every" })],
    outcomes: UNDONE,
  },
  {
    name: "case 174: a written leaf is never shown",
    faults: [fault("read", { kind: "hide", path: DESCRIPTION }, { occurrence: "every" })],
    outcomes: UNCHANGED,
  },
  {
    name: "case 174: the whole write is never shown",
    change: LEAF_LIST_CHANGE,
    faults: [fault("read", { kind: "hide", path: "/lab:link/dns[.='two']" }, { occurrence: "every" })],
    outcomes: UNCHANGED,
  },
  {
    name: "case 174: the write is stored in another entry",
    change: ENTRY_CHANGE,
    faults: [fault("write", { kind: "misplace", path: `${PEER}/remark`, to: "/lab:link/peer[id='b']/remark" })],
    hasSideEffects: true,
    outcomes: REPORTED,
  },
  {
    name: "case 175: a leaf-list value is stored as another",
    change: LEAF_LIST_CHANGE,
    faults: [fault("write", { kind: "misplace", path: "/lab:link/dns[.='two']", to: "/lab:link/dns[.='misplaced']" })],
    outcomes: UNDONE,
  },
  {
    name: "case 176: another client creates the entry first",
    needs: ["restconf"],
    change: LEAF_LIST_CHANGE,
    faults: [OTHER_CLIENT_FIRST],
    foreign: SECOND_DNS,
    outcomes: UNTOUCHED,
  },
  {
    name: "case 176: data-exists for the entry of another client",
    needs: ["direct", "atomic"],
    change: LEAF_LIST_CHANGE,
    faults: [OTHER_CLIENT_FIRST, fault("write", { kind: "fail", tag: "data-exists", message: "the entry exists" })],
    foreign: SECOND_DNS,
    outcomes: UNTOUCHED,
  },
  {
    name: "case 179: the write is stored and answered with an error",
    faults: [fault("write", STORE_AND_FAIL)],
    reports: /injected/u,
  },
  {
    name: "case 191: the write loses a sibling",
    change: ENTRY_CHANGE,
    faults: [fault("write", { kind: "lose", path: `${PEER}/as` })],
    outcomes: UNDONE,
  },
  {
    name: "case 191: the write loses a node outside its entry",
    change: ENTRY_CHANGE,
    faults: [fault("write", { kind: "lose", path: MTU })],
    hasSideEffects: true,
    outcomes: REPORTED,
  },
  {
    name: "case 192: a value is stored in another form",
    change: ENTRY_CHANGE,
    faults: [fault("write", { kind: "rewrite", path: `${PEER}/remark`, value: '"new"' })],
    outcomes: UNDONE,
    neverReports: /out.of.band/u,
  },
];

const SMALL_MTU = { check: "path", path: MTU, condition: "value < 5000" };
const isUnchanged = ({ subject }: Trial): boolean => linkIs(subject.configXml("running"), LEAF_CHANGE.before);

async function rebootDuringCheck(trial: Trial): Promise<void> {
  const { subject, neighbour } = trial;
  await eventually("both writes", () => (!isUnchanged(trial) && neighbour.state().pending) || undefined);
  const seen = subject.rpcs().length;
  const hasPolled = (): boolean => subject.rpcs().length > seen + 8 && subject.sessions().length === 0;
  await eventually("a failed round of the check", () => hasPolled() || undefined);
  subject.reboot();
}

async function undoneBesideSilentNeighbour(trial: Trial): Promise<void> {
  const { neighbour } = trial;
  await eventually("the neighbour's compensation", () => neighbour.heldBy("hold") > 0 || undefined);
  await eventually("the subject's undo", () => isUnchanged(trial) || undefined);
  const isPrompt = neighbour.heldBy("hold") > 0 && !trial.subject.events().some(({ kind }) => kind === "timeout");
  neighbour.releaseFault("hold");
  assert.ok(isPrompt, "invariant 7: the undo waited for a silent neighbour");
}

const HEALTH_CHECKS: readonly Scenario[] = [
  {
    name: "case 171: the device loses the change during a failing check",
    needs: ["two-phase", "all-or-nothing"],
    checks: [{ ...SMALL_MTU, settle: "15s" }],
    afterApproval: rebootDuringCheck,
    outcomes: UNDONE,
  },
  {
    name: "case 172: the neighbour does not answer its compensation",
    aborts: true,
    checks: [{ ...SMALL_MTU, settle: "1s" }],
    neighbourFaults: [fault("write", { kind: "hold", when: "before" }, ONCE_CHANGED)],
    afterApproval: undoneBesideSilentNeighbour,
    outcomes: UNDONE,
  },
];

const REBOOTS = WHEN.flatMap((when) => atEachStep(`reboot ${when}`, { kind: "reboot", when }));

export const DEVICE_FAULTS: readonly Scenario[] = [
  ...LOCK_OUTS,
  ...REFUSALS,
  ...OTHER_USERS,
  ...TRANSPORT,
  ...HABITS,
  ...WRITE_HABITS,
  ...HEALTH_CHECKS,
  ...REBOOTS,
];
