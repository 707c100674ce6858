/**
 * The device's part of a walk. Its starting configuration is journalled before the first command, so that recovery can
 * return to it from any point, without trusting the profile.
 */
import { type Dialect, dialectOf, dialectSourceOf } from "../../../codec/cli/dialect.ts";
import type { Line } from "../../../codec/cli/split-lines.ts";
import type { ProbeRequest } from "../../../contract/activities/transaction.ts";
import type { WriteKind } from "../../../contract/transaction-record.ts";
import { inferredRisk } from "../../../plan/cli/access/inferred-risk.ts";
import type { TestFindings, WalkPosition } from "../../../plan/device-test/report.ts";
import { isAtStart, walkBack } from "../../../plan/device-test/walk/walk-back.ts";
import { type WalkFile, walkTo } from "../../../plan/device-test/walk/walk-file.ts";
import { type WalkPart, linesOfRows, rowsOf } from "../../../plan/device-test/walk/walk-record.ts";
import { WalkRecorder } from "../../../plan/device-test/walk/walk-recorder.ts";
import { walkSummary } from "../../../plan/device-test/walk/walk-text.ts";
import { reportOfWalk } from "../../../plan/device-test/walk/walk-verdict.ts";
import { type WalkDevice, Walker } from "../../../plan/device-test/walk/walker.ts";
import { labRefusal } from "../../../plan/device-test/terms.ts";
import { capabilityMissing } from "../../../providers/capability.ts";
import { inTurns } from "../../../runtime/in-turns.ts";
import { REQUEST_PLACE, type Sealed } from "../../../runtime/secrets/secrets.ts";
import { refuseOtherModules } from "../device-documents.ts";
import { withOverrides } from "../device-session.ts";
import { sessionRiskOf } from "../session-risk.ts";
import type { DeviceAttempt } from "../write/device-attempt.ts";
import { finish } from "../write/outcome.ts";
import { StepError } from "../write/step-error.ts";
import { type WriteSession, withWriteSession } from "../write/write-session.ts";

/** After this time a session ends at the next line, so that a cancel takes effect and no activity outlasts its limit. */
const SESSION_MS = 60_000;
/** The server takes ciphertexts of up to 1 MiB. */
const CIPHERTEXT_PART = /.{1,200000}/gsu;
const SHOWN_LINES = 5;

/** Goes on from a position. Past the last file, it walks back. `found` is called also if the session fails. */
export function walkOn(
  attempt: DeviceAttempt,
  position: WalkPosition,
  found: (walk: NonNullable<TestFindings["walk"]>) => void,
): Promise<void> {
  const { name, providerOptions } = attempt.device;
  const refusal = labRefusal(name, providerOptions);
  if (refusal !== undefined) throw new StepError("stale", refusal);
  return withWriteSession(attempt, async (session) => {
    refuseOtherModules(attempt.device, session.connection);
    const files = await readEncrypted<readonly WalkFile[]>(attempt, attempt.progress.walk);
    const now = await readLines(session);
    if (attempt.progress.walkStart === undefined) {
      await attempt.report({ walkStart: await storeEncrypted(attempt, rowsOf(now)) });
      await attempt.fence("commit");
    }
    const recorder = new WalkRecorder(requireDialect(attempt), now);
    const walker = await walkerOf(session, now, { write: "edit", recorder, until: performance.now() + SESSION_MS });
    let next: WalkPosition | undefined;
    try {
      next = await walkFrom(walker, files, position);
    } finally {
      found({ part: await attempt.services.documents.put(JSON.stringify(recorder.part())), next });
    }
  });
}

async function walkFrom(
  walker: Walker,
  files: readonly WalkFile[],
  from: WalkPosition,
): Promise<WalkPosition | undefined> {
  for (const [at, file] of [...files.entries()].slice(from.file)) {
    const line = await walkTo(walker, file, at === from.file ? from.line : 0);
    if (line !== undefined) return { file: at, line };
    if (!walker.device.hasTime()) return { file: at + 1, line: 0 };
  }
  return (await walkBack(walker)) ? undefined : { file: files.length, line: 0 };
}

/** Carries out the abort with which every walk ends. After a complete walk, it only reads. */
export function undoWalk(attempt: DeviceAttempt): Promise<void> {
  return withWriteSession(attempt, async (session) => {
    const walker = await walkerOf(session, await readLines(session), { write: "undo", until: Infinity });
    await walkBack(walker);
    const running = await session.readRunning();
    if (isAtStart(walker)) return finish(attempt, { kind: "compensated", running });
    const left = [
      ...walker.addedLines.map(({ shown }) => `extra line ${JSON.stringify(shown)}`),
      ...walker.lostLines.map(({ shown }) => `missing line ${JSON.stringify(shown)}`),
    ];
    const says = [`no command that Tenure tried restored the configuration: ${left.slice(0, SHOWN_LINES).join(", ")}`];
    return finish(attempt, { kind: "compensation-refused", running, says });
  });
}

/** Judges the recorded parts, and stores the report. It does not contact the device. */
export async function reportWalk(
  attempt: DeviceAttempt,
  { parts = [] }: ProbeRequest,
  note: (verdict: "passed" | "failed", detail: string) => void,
): Promise<TestFindings["walk"]> {
  const { documents } = attempt.services;
  const { schema, profile } = attempt.base;
  const record = {
    device: attempt.device.name,
    profile: profile.name,
    dialect: dialectSourceOf(schema) ?? {},
    parts: await Promise.all(parts.map(async (digest) => JSON.parse(await documents.get(digest)) as WalkPart)),
  };
  const report = await inTurns(reportOfWalk(record));
  note(report.findings.length > 0 || report.commands === 0 ? "failed" : "passed", walkSummary(report));
  return { report: await documents.put(JSON.stringify(report)) };
}

interface Stretch {
  readonly write: WriteKind;
  readonly recorder?: WalkRecorder;
  /** On the clock of `performance.now()`. */
  readonly until: number;
}

async function walkerOf(
  session: WriteSession,
  now: readonly Line[],
  { write, recorder, until }: Stretch,
): Promise<Walker> {
  const { attempt, connection, writer } = session;
  const { typeCommand } = writer;
  if (typeCommand === undefined) throw capabilityMissing(connection, "typed commands");
  const profile = withOverrides(attempt.base.profile, attempt.device);
  const { address, localAddress, ssh } = connection;
  const access = { address, localAddress, user: ssh?.user ?? "", lacksTimer: true };
  const pathRisk = await sessionRiskOf(connection, profile);
  const device: WalkDevice = {
    schema: attempt.base.schema,
    dialect: requireDialect(attempt),
    async run(step) {
      await attempt.fence(write);
      const reply = await typeCommand(step);
      const answer = { ...reply, lines: await readLines(session) };
      recorder?.add(step, answer);
      return answer;
    },
    isRisky: (before, after) =>
      [pathRisk(before, after), inferredRisk(profile, access, before, after)].some(({ changed }) => changed.length > 0),
    hasTime: () => performance.now() < until,
    skip: (origin, reason) => recorder?.skip(origin, reason),
  };
  return new Walker(
    device,
    linesOfRows(await readEncrypted<readonly string[]>(attempt, attempt.progress.walkStart)),
    now,
  );
}

async function readLines({ readRunning, connection }: WriteSession): Promise<readonly Line[]> {
  const { lines } = (await readRunning()).read;
  if (lines === undefined) throw capabilityMissing(connection, "a configuration as text");
  return lines;
}

function requireDialect({ base, device }: DeviceAttempt): Dialect {
  const dialect = dialectOf(base.schema);
  if (dialect === undefined) throw new StepError("failed", `${device.name} is not a CLI device`);
  return dialect;
}

interface EncryptedText {
  readonly parts: readonly Sealed<"string">[];
}

async function storeEncrypted({ services }: DeviceAttempt, value: unknown): Promise<string> {
  const parts: Sealed<"string">[] = [];
  for (const [text] of JSON.stringify(value).matchAll(CIPHERTEXT_PART)) {
    const { sealed, ciphertext } = services.secrets.seal({ ...REQUEST_PLACE, type: "string", text });
    await services.owner.putCiphertext(sealed, ciphertext);
    parts.push(sealed);
  }
  return services.documents.put(JSON.stringify({ parts } satisfies EncryptedText));
}

async function readEncrypted<T>({ services }: DeviceAttempt, digest: string | undefined): Promise<T> {
  if (digest === undefined) throw new StepError("failed", "the plan has no walk");
  const { parts } = JSON.parse(await services.documents.get(digest)) as EncryptedText;
  let json = "";
  for (const part of parts)
    json += services.secrets.unseal(part, REQUEST_PLACE, await services.owner.getCiphertext(part));
  return JSON.parse(json) as T;
}
