/** The device's part of a device test. Every write goes through the ordinary write sequence and its fence. */
import { Context } from "@temporalio/activity";
import { differencesLine } from "../../../plan/apply/differences.ts";
import { changesSince, heldState } from "../../../plan/apply/verify-change.ts";
import {
  type ProfileOverrides,
  STEP_OF,
  type TestFindings,
  type TestProbe,
  type TestStep,
  type TestStepName,
} from "../../../plan/device-test/report.ts";
import type { LockTarget } from "../../../providers/write.ts";
import { writeDevice } from "../write/commit-change.ts";
import { type AttemptRequest, type DeviceAttempt, FencedError, type WriteServices } from "../write/device-attempt.ts";
import { sendConfirm } from "../write/pending-commit.ts";
import { runStep } from "../write/run-step.ts";
import { saveAfterChange } from "../write/save.ts";
import { StepError, asRefusal } from "../write/step-error.ts";
import { foreignEdits } from "../write/candidate.ts";
import { verifyBeside, verifyDevice } from "../write/verify.ts";
import { type WriteSession, lockTargets, tryLocks, withReadSession, withWriteSession } from "../write/write-session.ts";
import type { ProbeRequest } from "../../../contract/activities/transaction.ts";
import { ticketResults } from "../../../plan/device-test/port-tickets.ts";
import { reportWalk, walkOn } from "./walk.ts";
import { tryInsert } from "./try-insert.ts";

/** Records a verdict. */
type Note = (step: TestStepName, verdict: TestStep["verdict"], detail: string, overrides?: ProfileOverrides) => void;
type Probe = (attempt: DeviceAttempt, note: Note, waitMs: number) => Promise<void>;

const PROBES: Readonly<Record<Exclude<TestProbe, "walk" | "walk-report">, Probe>> = {
  locks: probeLocks,
  validation: probeCandidate,
  commit: (attempt, note) => commit(attempt, note, undefined),
  "commit-unconfirmed": commit,
  "read-rollback": readRollback,
  confirm: confirm,
  "read-confirm": readConfirm,
  save: save,
  "read-restored": readRestored,
  "read-saved": readSaved,
};

export async function runProbe(
  services: WriteServices,
  request: AttemptRequest,
  asked: ProbeRequest,
): Promise<TestFindings> {
  const { probe, waitMs, port, position = { file: 0, line: 0 } } = asked;
  const steps: TestStep[] = [];
  const note: Note = (step, verdict, detail, overrides) => {
    steps.push({ step, verdict, detail, ...(overrides && { overrides }) });
  };
  let tested: TestFindings["tested"];
  let tickets: TestFindings["tickets"];
  let walk: TestFindings["walk"];
  let refusal: Pick<TestFindings, "fenced"> = {};
  const result = await runStep(services, request, async (attempt) => {
    tested = { name: attempt.base.profile.name, provider: attempt.device.provider };
    try {
      if (probe === "walk") await walkOn(attempt, position, (found) => (walk = found));
      else if (probe === "walk-report") walk = await reportWalk(attempt, asked, (...result) => note("walk", ...result));
      else await PROBES[probe](attempt, note, waitMs);
    } catch (error) {
      if (error instanceof FencedError) refusal = { fenced: true };
      throw error;
    } finally {
      if (port !== undefined && STEP_OF[probe] === "commit") tickets = await verifyTickets(attempt, port);
    }
  });
  if (result.kind !== "done") note(STEP_OF[probe], "failed", result.message);
  return {
    steps,
    tested,
    tickets,
    walk,
    ...refusal,
    ...(result.kind === "stale" || result.kind === "expired" ? { ended: result.kind } : {}),
  };
}

/** By the read that verified the commit. After a refused command, later tickets were never sent. */
async function verifyTickets(attempt: DeviceAttempt, port: string): Promise<TestFindings["tickets"]> {
  const { base, progress } = attempt;
  const isSent = progress.commands?.accepted === base.section.cli?.commands.length;
  return ticketResults(base, port, isSent ? await attempt.observed(progress.written ?? progress.seen) : undefined);
}

function probeLocks(attempt: DeviceAttempt, note: Note): Promise<void> {
  return withWriteSession(attempt, async (session) => {
    const targets = lockTargets(session);
    const refusalOf = (only?: LockTarget) => tryLocks(session, (refusal) => Promise.resolve(refusal), only);
    const refusal = await refusalOf();
    if (targets.length === 0) note("locks", "skipped", "the protocol or profile has no locks");
    else if (refusal === undefined) note("locks", "passed", `granted: ${targets.join(", ")}`);
    // Somebody else holds the lock, which says nothing about the profile.
    else if (refusal.retryable) throw refusal;
    else {
      const granted: LockTarget[] = [];
      for (const target of targets) if ((await refusalOf(target)) === undefined) granted.push(target);
      note("locks", "failed", refusal.message, { locks: granted.includes("candidate") ? ["candidate"] : granted });
    }
  });
}

function probeCandidate(attempt: DeviceAttempt, note: Note): Promise<void> {
  return withWriteSession(attempt, async (session) => {
    await probeValidation(session, note);
    const insert = await tryInsert(session);
    if (insert !== undefined) note("insert", insert.verdict, insert.detail, insert.overrides);
  });
}

/** A device that rejects its own unchanged configuration will reject every change. */
async function probeValidation(session: WriteSession, note: Note): Promise<void> {
  const { attempt } = session;
  const { candidate } = session.writer;
  const { validation } = attempt.base.profile;
  if (candidate === undefined || validation !== "validate") {
    note("validation", "skipped", `no separate validation (${candidate === undefined ? "no candidate" : validation})`);
    return;
  }
  const foreign = await foreignEdits(session, await session.readRunning());
  if (foreign !== undefined) throw new StepError("busy", foreign);
  const refusal = await candidate.validate().then(() => undefined, asRefusal);
  if (refusal === undefined) note("validation", "passed", "the unchanged candidate was not rejected");
  else if (refusal.retryable) throw refusal;
  else note("validation", "failed", attempt.describe(refusal), { validation: "none" });
}

/** With `unconfirmedMs`, a commit that is tied to its session is held for that long and never confirmed. */
async function commit(attempt: DeviceAttempt, note: Note, unconfirmedMs: number | undefined): Promise<void> {
  const { commitClass } = attempt.progress;
  const { confirmWindowMs } = attempt.job.timing;
  const isValidated = attempt.base.profile.validation === "validate";
  let sentAt = performance.now();
  const isLate = (): boolean => commitClass !== "direct" && performance.now() - sentAt >= confirmWindowMs;
  const isGone = async (session: WriteSession): Promise<boolean> =>
    (await attempt.held(await session.readRunning())) === "previous";
  const seen = { change: false };
  try {
    await writeDevice(attempt, async (session, proceed) => {
      sentAt = performance.now();
      seen.change = !(await isGone(session));
      if (!seen.change && !isLate() && isValidated && session.writer.candidate !== undefined)
        note("commit", "failed", "the device acknowledged the commit after <validate>, but committed nothing", {
          validation: "test-then-set",
        });
      if (unconfirmedMs === undefined || commitClass !== "self-guarded") return proceed();
      await verifyBeside(session);
      await Context.current().sleep(unconfirmedMs);
      // Ending the session rolls back too, so only this read shows the timer.
      if (!(await isGone(session))) noteNoRollback(attempt, note);
    });
    if (commitClass === "two-phase") await verifyDevice(attempt);
  } catch (error) {
    if (isLate() && attempt.progress.commits > 0)
      throw new StepError("failed", `${attempt.describe(error)}. The timer may have fired first; raise --timer`);
    if (seen.change && commitClass === "two-phase" && (await withWriteSession(attempt, isGone).catch(() => false)))
      note("commit", "failed", "the pending commit ended with its session", lowerClass(attempt));
    throw error;
  }
  note("commit", "passed", "a new login read the test value");
}

/** Only NETCONF has a confirmed commit that is tied to its session. */
function lowerClass({ progress, device }: DeviceAttempt): ProfileOverrides {
  return {
    commitClass: progress.commitClass === "two-phase" && device.provider === "netconf" ? "self-guarded" : "direct",
  };
}

function noteNoRollback({ job }: DeviceAttempt, note: Note): void {
  const seconds = job.timing.confirmWindowMs / 1000;
  const hint = seconds % 60 === 0 ? "" : ". If the device counts minutes, test again with --timer 60";
  note("rollback", "failed", `the test value outlasted its ${seconds} s timer${hint}`, { commitClass: "direct" });
}

function readRollback(attempt: DeviceAttempt, note: Note): Promise<void> {
  return withReadSession(attempt, async ({ readRunning }) => {
    const running = await readRunning();
    const differences = changesSince(attempt.base, attempt.base.planned, running);
    if (differences.length === 0) note("rollback", "passed", "the timer restored the previous configuration");
    else if ((await attempt.held(running)) === "planned") noteNoRollback(attempt, note);
    else
      note(
        "rollback",
        "failed",
        `running differs from the read before the test: ${differencesLine(differences, running.tree)}`,
      );
  });
}

function confirm(attempt: DeviceAttempt, note: Note): Promise<void> {
  return withWriteSession(attempt, (session) =>
    tryLocks(
      session,
      async (refusal) => {
        const running = await session.readRunning();
        // Some servers acknowledge a confirm that comes too late, which must not count against them.
        if ((await attempt.held(running)) === "previous")
          throw new StepError("failed", "the device rolled back before Tenure could confirm; raise --timer");
        // The confirming commit also commits the candidate. Some servers refuse every lock while a commit is pending.
        const foreign = await foreignEdits(session, running);
        if (foreign !== undefined) throw new StepError("busy", foreign);
        if (refusal?.reports.every(({ tag }) => tag !== "in-use") === true) {
          note("confirm", "failed", `a second session cannot lock: ${refusal.message}`, lowerClass(attempt));
          return;
        }
        const reply = await sendConfirm(session).catch((error: unknown) => {
          // Acknowledged, but in doubt: the read after the timer decides.
          if (error instanceof StepError && error.kind === "busy") return undefined;
          throw error;
        });
        if (reply === undefined || reply.kind === "done") return;
        if (attempt.job.sinceSentMs >= attempt.job.timing.confirmWindowMs * 0.8)
          throw new StepError("failed", `${reply.message}. The timer may have fired first; raise --timer`);
        note("confirm", "failed", `refused from a second session: ${reply.message}`, lowerClass(attempt));
      },
      "candidate",
    ),
  );
}

function readConfirm(attempt: DeviceAttempt, note: Note): Promise<void> {
  return withReadSession(attempt, async ({ readRunning }) => {
    const held = await attempt.held(await readRunning());
    const from = attempt.progress.commitClass === "two-phase" ? "a second session" : "the session that committed";
    if (held === "planned") note("confirm", "passed", `confirmed from ${from}; the test value outlasted the timer`);
    else if (held === "previous")
      note(
        "confirm",
        "failed",
        `the device acknowledged the confirm from ${from}, then rolled back`,
        lowerClass(attempt),
      );
    else note("confirm", "failed", "the leaf has neither the test value nor its previous value");
  });
}

function save(attempt: DeviceAttempt, note: Note): Promise<void> {
  return withWriteSession(attempt, async (session) => {
    const { saving } = session.writer;
    if (!("save" in saving)) {
      const isByCommit = saving.method === "by-commit";
      note(
        "save",
        isByCommit ? "unverified" : "skipped",
        isByCommit ? "a commit is taken to be persistent; only a reboot can show it" : "the profile has no save method",
      );
      return;
    }
    // A pause or an expired approval stops the save as it stops an edit. A calendar does not.
    await attempt.fence("save");
    const result = await saveAfterChange(session, await session.readRunning());
    if (result.kind === "saved") await readStartup(session, note, "save");
    else if (result.kind === "failed" || result.kind === "withheld") note("save", "failed", result.message);
    else note("save", "skipped", `saving is off for ${attempt.device.name}`);
  });
}

function readSaved(attempt: DeviceAttempt, note: Note): Promise<void> {
  return withWriteSession(attempt, (session) => readStartup(session, note, "save-restored"));
}

async function readStartup(
  { attempt, writer }: WriteSession,
  note: Note,
  step: "save" | "save-restored",
): Promise<void> {
  const startup = await writer.readStartup?.(attempt.base.schema).catch(asRefusal);
  const [wanted, value] = step === "save" ? ["planned", "the test value"] : ["previous", "the previous value"];
  if (startup === undefined || !("tree" in startup))
    note(step, "unverified", "acknowledged, but the startup configuration cannot be read");
  else if (heldState(attempt.base, attempt.snapshot(startup)) === wanted) note(step, "passed", `startup has ${value}`);
  else {
    // If the test value reached startup, perhaps after a time-out, then the save method works.
    const overrides = step === "save" ? ({ save: "none" } as const) : undefined;
    note(step, "failed", `acknowledged, but startup lacks ${value}. Save on the device`, overrides);
  }
}

function readRestored(attempt: DeviceAttempt, note: Note): Promise<void> {
  return withReadSession(attempt, async ({ readRunning }) => {
    const running = await readRunning();
    const differences = changesSince(attempt.base, attempt.base.planned, running);
    if (differences.length === 0) note("restore", "passed", "running equals the read before the test");
    else
      note(
        "restore",
        "failed",
        `running differs from the read before the test: ${differencesLine(differences, running.tree)}. Run: tenure drift ${attempt.device.name}`,
      );
  });
}
