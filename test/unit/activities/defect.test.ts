import { expect, it } from "vitest";
import { toApplicationFailure } from "../../../activities/to-application-failure.ts";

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
