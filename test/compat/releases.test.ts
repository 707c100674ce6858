/** What each release stored opens whole, and its open plans can be finished. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { RELEASES } from "./fixture.ts";
import { startInProcess, startOnEngine } from "./start-in-process.ts";
import { REPEATED_READS, type StepResult } from "./steps.ts";
import { documentFields } from "./document-fields.ts";
import { type UpgradeResults, runUpgrade, startWithUp } from "./upgrade.ts";
import { PATIENCE_MS } from "../support/eventually.ts";

const ROOT = join(import.meta.dirname, "..", "..");
const LONG = process.env["TENURE_TEST_LONG"] !== undefined;
/** Only `--long` opens these. Other fixtures have the same formats and kinds of data. */
const LONG_ONLY = LONG ? [] : ["17381fe", "99205e8", "567582f"];
/** Every step runs on this fixture, and `tenure up` opens it even without `--long`. */
const RUNS_ALL_STEPS = "1b5755b";
/** Its new plans name a built-in approval policy, so their replies differ from those on `RUNS_ALL_STEPS`. */
const WITHOUT_POLICY_FILE = "392d1c4";
/** Their new plans have a `schedule`, which those on `RUNS_ALL_STEPS` lack. */
const WITH_CALENDAR: ReadonlySet<string> = new Set([
  "095b743",
  "5057003",
  "8cdf4bd",
  "5646003",
  "360d759",
  "80947e1",
  "8d500b4",
]);
/** The in-process engine cannot describe a Schedule, so it does not run this read of a backup. */
const NEEDS_TEMPORAL = "watch status";
/** Recorded commands that an upgrade step of the changelog changes. */
const UPGRADED_STEPS: Readonly<Record<string, string>> = {
  "service put network/storage.yaml --commit HEAD": "service put network/storage.yaml --commit HEAD --repair",
  "plan withdraw $PLAN --comment keep": "plan cancel $PLAN --comment keep",
  "plan withdraw $PLAN --comment later": "plan cancel $PLAN --comment later",
};
/** An upgrade runs over a hundred commands. */
const UPGRADE_MS = 5 * PATIENCE_MS;

interface Recorded {
  readonly index: number;
  readonly step: string;
  readonly code: number;
  readonly value?: unknown;
  readonly fields?: readonly string[];
}

function runsOn(release: string, step: string): boolean {
  if (!REPEATED_READS.has(step)) return true;
  return LONG || release === RUNS_ALL_STEPS || release === WITHOUT_POLICY_FILE || WITH_CALENDAR.has(release);
}

function valueOf(results: readonly StepResult[], step: string): unknown {
  return results.find((result) => result.step === step)?.value;
}

function linesOf(release: string, file: string): string[] {
  return readFileSync(join(RELEASES, release, file), "utf8")
    .trimEnd()
    .split("\n");
}

function repliesOf(release: string, part: string): Omit<Recorded, "index">[] {
  return linesOf(release, `${part}.jsonl`)
    .map((line) => JSON.parse(line))
    .map((reply) => ({ ...reply, step: UPGRADED_STEPS[reply.step] ?? reply.step }));
}

/** The title that Tenure gives a revision may have gained the values of its change. */
function asExpected(json: string): object {
  return JSON.parse(json, (key, each) =>
    key === "why" && typeof each === "string" ? expect.stringContaining(each) : each,
  );
}

/** A comparison that is over three hours old is only the last result of an unchecked device. */
function asAged(key: string, each: unknown): unknown {
  const { since } = (key === "sync" ? each : {}) as { readonly since?: string };
  const isOld = since !== undefined && Math.abs(Date.now() - Date.parse(since)) > 3 * 3_600_000;
  return isOld ? { kind: "unchecked", cause: "old", last: each } : each;
}

function expectKept(now: StepResult, { code, fields = [] }: Omit<Recorded, "index">): void {
  const missing = [...new Set(fields).difference(new Set(documentFields(now)))];
  expect({ code: now.code, missing }, JSON.stringify(now.value)).toEqual({ code, missing: [] });
}

describe.each(readdirSync(RELEASES).filter((release) => !LONG_ONLY.includes(release)))("release %s", (release) => {
  const lines = (file: string): string[] => linesOf(release, file);
  const recorded = (part: string): Recorded[] =>
    repliesOf(release, part)
      .filter(({ step }) => runsOn(release, step))
      .map((reply, index) => ({ ...reply, index }));
  const steps = (part: string): string[] => recorded(part).map(({ step }) => step);

  describe("after an upgrade", () => {
    const usesUp = LONG || release === RUNS_ALL_STEPS;
    const restored = steps("stored").filter((step) => usesUp || step !== NEEDS_TEMPORAL);
    let results: UpgradeResults;
    beforeAll(async () => {
      const parts = { stored: steps("stored"), online: steps("online"), offline: steps("offline"), restored };
      const servers = usesUp ? [startWithUp] : [startInProcess, startOnEngine];
      results = await runUpgrade(ROOT, release, parts, ...servers);
    }, UPGRADE_MS);

    test.each(recorded("stored"))("$step reads the same from data directory and backup", (reply) => {
      const { index, step, code, value } = reply;
      expect(results.stored[index]).toMatchObject(asExpected(JSON.stringify({ code, value }, asAged)));
      if (!restored.includes(step)) return;
      // After a restore, no device has been read.
      const unread = JSON.stringify({ code, value }, (key, each) => (key === "sync" ? { kind: "unchecked" } : each));
      expect(results.restored[restored.indexOf(step)]).toMatchObject(asExpected(unread));
    });

    describe.each(["online", "offline", "restore"] as const)("%s", (part) => {
      test.each(recorded(part))("$step ends as it did, and shows the stored documents whole", (reply) => {
        expectKept(results[part][reply.index]!, reply);
      });
    });

    // Earlier fixtures have none of these.
    if (steps("stored").includes("watch status")) {
      test("the resource, the watch and the user survive in data directory and backup", () => {
        for (const part of [results.stored, results.restored]) {
          expect(valueOf(part, "service show resolver")).toMatchObject({
            definition: { name: "DNS" },
            status: { kind: "consistent" },
          });
          expect(valueOf(part, "user list")).toMatchObject([{ name: "reviewer", roles: ["approver"] }]);
        }
        for (const part of usesUp ? [results.stored, results.restored] : [results.stored])
          expect(valueOf(part, "watch status")).toMatchObject({ watches: [{ name: "spines", state: "active" }] });
      });

      test("the waiting plan keeps its rollout and its health check, and is applied", () => {
        expect(valueOf(results.online, "plan show $PLAN")).toMatchObject({
          header: { rollout: { canary: true, batches: [["r1"]] } },
          sectionDocuments: [{ checks: [{ kind: "path", condition: "value == 3000" }] }],
        });
        expect(valueOf(results.online, "plan watch $PLAN")).toMatchObject({ state: "applied" });
      });
    }

    if (steps("stored").includes("service show adopted")) {
      test("an adopted service, a release with --keep and a plan's effects survive", () => {
        expect(valueOf(results.stored, "service show adopted")).toMatchObject({ status: { kind: "consistent" } });
        expect(valueOf(results.online, "plan show keep.plan")).toMatchObject({ header: { ownershipOnly: "keep" } });
        expect(valueOf(results.online, "plan show effects.plan")).toMatchObject({
          sectionDocuments: [{ effects: [{ kind: "DNS" }] }],
        });
      });
    }

    if (steps("stored").includes("service show storage")) {
      test("a team's service, its accepted drift and its commit survive in data directory and backup", () => {
        for (const part of [results.stored, results.restored]) {
          expect(valueOf(part, "service show storage")).toMatchObject({
            team: "storage",
            origin: "network",
            status: {
              kind: "inconsistent",
              because: [{ required: { text: "san-1" }, found: { text: "spare array" } }],
            },
          });
          expect((valueOf(part, "history") as unknown[]).slice(0, 2)).toMatchObject([
            { why: "accept drift: recabled" },
            { cause: { commit: { id: expect.stringMatching(/^[0-9a-f]{40}$/u) } } },
          ]);
        }
      });

      test("the waiting plan still needs the team's consent", () => {
        expect(valueOf(results.online, "plan show $PLAN")).toMatchObject({
          header: { approval: { teams: { storage: 1 } } },
        });
      });

      test("the compliance rule and the applied commit still refuse changes", () => {
        expect(valueOf(results.online, "set r1 /interfaces/interface[name=eth0]/mtu 1400 --preview")).toMatchObject({
          diagnostics: [{ code: "compliance-violation" }],
        });
        expect(valueOf(results.online, "service put network --origin network --prune --commit HEAD~1")).toMatchObject({
          diagnostics: [{ code: "commit-diverged" }],
        });
      });

      test("the source recognises its device and finds no change", () => {
        expect(valueOf(results.online, "source sync")).toMatchObject({
          counts: { devices: 1 },
          devices: [],
          services: [],
          notes: [],
        });
      });

      test("a repair from the service's file plans to undo the accepted drift", () => {
        expect(valueOf(results.online, "service put network/storage.yaml --commit HEAD --repair")).toMatchObject({
          operations: 1,
          consent: [{ team: "storage" }],
        });
      });
    }

    if (steps("online").includes("plan show procedure.plan")) {
      test("a procedure keeps its previews and its position", () => {
        expect(valueOf(results.online, "plan show $PLAN --full")).toMatchObject({
          header: { procedure: { name: "drain" } },
          procedure: { device: "r2", steps: [{ state: "done" }, { state: "done" }, { state: "done" }] },
        });
      });
    }

    test("the waiting plan and the held plan reach their devices", () => {
      expect(results.running).toEqual(lines("running.jsonl").map((line) => JSON.parse(line)));
    });
  });
});
