/** The patterns of the FRR profile, and the commands that FRR lists, on real routers. */
import { describe, expect, test } from "vitest";
import { FRR_RELEASES } from "../support/cli/frr-releases.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { proveSubject } from "../support/cli/proof/prove-subject.ts";
import { SUBJECTS } from "../support/cli/proof/subjects.ts";
import { testSeed } from "../support/seed.ts";

const isLong = process.env["TENURE_TEST_LONG"] !== undefined;

describe.skipIf(lacksRouters).each(FRR_RELEASES)("FRR %s", (release) => {
  const isOnRelease = (mode) => (mode.release ?? release) === release;
  const subjects = SUBJECTS.filter(({ modes }) => modes.some(isOnRelease));

  test.for(subjects)("sets, changes and removes lines of $name as predicted", { timeout: 900_000 }, async (subject) => {
    const modes = subject.modes.filter(isOnRelease);
    // Each seed takes the next mode, and after the last mode the next twentieth of the commands.
    const oneMode = { ...subject, modes: [modes[testSeed() % modes.length]] };
    const slice = { every: 20, turn: Math.floor(testSeed() / modes.length) };
    const proof = await (isLong ? proveSubject(subject, release) : proveSubject(oneMode, release, { slice }));
    expect(proof.problems).toEqual([]);
    expect(proof.tried).toBeGreaterThan(0);
  });
});
