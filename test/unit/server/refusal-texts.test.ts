import { expect, test } from "vitest";
import { redactRefusal } from "../../../server/delivery/changes/refusal-texts.ts";
import { RefusedError, refusedBecause } from "../../../server/base/refused-error.ts";
import { textRedactor } from "../../../services/review/parameter-secrets.ts";

const SECRET = "correct-horse-battery";
const redact = textRedactor([SECRET, "pw"]);

test("a redacted refusal keeps the code and subject of its reasons", () => {
  const facts = { code: "paused", subject: { kind: "service", name: "a" } };
  const { advice } = redactRefusal(refusedBecause([{ ...facts, message: SECRET, remedy: `omit ${SECRET}` }]), redact);
  expect(advice.reasons).toMatchObject([facts]);
  expect(JSON.stringify(advice)).not.toContain(SECRET);
});

test("the data of a diagnostic has no secret", () => {
  const invalidField = { path: "parameters.key", problem: `must be ${SECRET}` };
  const given = ["70000", "pw", `0 ${SECRET}`].map((invalidValue) => ({ message: "", invalidField, invalidValue }));
  const { diagnostics } = redactRefusal(new RefusedError("refused", given), redact);
  expect(diagnostics.map(({ invalidValue }) => invalidValue)).toEqual(["70000", undefined, undefined]);
  expect(JSON.stringify(diagnostics)).not.toContain(SECRET);
});
