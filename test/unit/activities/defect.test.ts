import { expect, it } from "vitest";
import { toApplicationFailure } from "../../../activities/to-application-failure.ts";
import { DocumentError } from "../../../graph/documents/typed-documents.ts";
import { workingOn } from "../../../model/error-subject.ts";
import { compute } from "../../../server/intent/defects/compute.ts";
import { OvertakenError } from "../../../server/intent/defects/outside-errors.ts";
import { badRequest } from "../../../server/base/request-error.ts";

it.each([TypeError, SyntaxError, RangeError, ReferenceError])("case 190: a %o is not retried", (Kind) => {
  expect(toApplicationFailure(new Kind("no good"))).toMatchObject({
    nonRetryable: true,
    message: `internal error (${Kind.name}): no good`,
  });
});

it("retries a connection that fetch lost, and an error of the system", () => {
  const errors = [new TypeError("terminated", { cause: new Error("other side closed") }), new Error("EMFILE")];
  expect(errors.map((error) => toApplicationFailure(error).nonRetryable)).toEqual([false, false]);
});

it("ends a computation at any error but an outside one, and prefers the subject that the error names", async () => {
  const requested = () => Promise.resolve({ services: ["a", "b"], devices: ["r1", "r2"] });
  const failure = (error: unknown) =>
    compute("compiling", () => workingOn({ devices: ["r2"] }, () => Promise.reject(error)), requested).catch(
      toApplicationFailure,
    );
  expect(await failure(new Error("odd"))).toMatchObject({
    nonRetryable: true,
    message: "compiling failed for services a, b on device r2 because of a defect in Tenure: Error: odd",
  });
  expect(await failure(badRequest("no such thing"))).toMatchObject({ nonRetryable: true, type: "Refused" });
  const reset = Object.assign(new Error("reset"), { code: "ECONNRESET" });
  for (const outside of [new TypeError("fetch failed", { cause: reset }), new OvertakenError("r2 was imported")])
    expect(await failure(outside)).toMatchObject({ nonRetryable: false });
});

it("still retries an unknown error outside a computation, as in a transaction", () => {
  expect(toApplicationFailure(new DocumentError("section", "odd")).nonRetryable).toBe(false);
});
