import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { z } from "zod";
import { errorAnswer, failureBody } from "../../../server/base/request-error.ts";
import { readInput } from "../../../server/base/read-input.ts";
import { FailureType } from "../../../contract/failure.ts";
import { CliError } from "../../../client/cli-error.ts";
import { outcomeLines, stateLines } from "../../../client/cli/plans/plan-text.ts";
import { reportError } from "../../../client/cli/session.ts";
import { table } from "../../../client/cli/output/table.ts";
import { valueText } from "../../../client/cli/output/value-text.ts";
import { runInProcess } from "../../support/run-cli.ts";
import { toApplicationFailure } from "../../../activities/to-application-failure.ts";
import { ProviderError } from "../../../providers/error.ts";

test("case 162: one long value does not widen a table", () => {
  const rows = [
    ["1", "x"],
    ["2".repeat(150), "y"],
    ["3\n", "z"],
  ];
  expect(table(["value", "by"], rows, "").split("\n")).toEqual([
    "VALUE  BY",
    "1      x",
    `${rows[1][0]}  y`,
    "3\\n    z",
    "",
  ]);
});

test("case 150: no part of an error starts a line", () => {
  const diagnostics = [{ code: "c", message: "c\nd", places: [], expected: "\u009b" }];
  const written = [];
  reportError(
    new CliError({ code: "x", message: "a\nb", diagnostics, remedy: "\r" }),
    { err: (text) => written.push(text) },
    "text",
  );
  expect(written).toEqual(["error: a\\nb\nc\\nd [c]\n  expected: \\u{9b}\ntry: \\r\n"]);
});

function reported(body) {
  let text = "";
  reportError(new CliError(body), { err: (each) => (text += each) }, "text");
  return text;
}

test("each invalid field of a request is reported once", () => {
  const schema = z.object({ digest: z.string().regex(/^\d+$/u, "expected digits"), limit: z.coerce.number() });
  expect.assertions(1);
  try {
    readInput(schema, { digest: "x", limit: "x" }, "query");
  } catch (error) {
    expect(reported(errorAnswer(error).body)).toBe(
      "error: invalid digest: expected digits\nlimit: expected a number [field]\n",
    );
  }
});

test("an unreachable device gets its provider's advice only", () => {
  const message = "no reply (raise the time-out)";
  const error = new ProviderError({ code: "Unreachable", message: "no reply", remedy: "raise the time-out" });
  const [details] = toApplicationFailure(error).details;
  const body = failureBody({ code: FailureType.unreachable, message, details });
  expect([body.remedy, reported(body)]).toEqual(["raise the time-out", `error: ${message}\n`]);
});

test("many devices with the same outcome share a line", () => {
  const outcomes = [1, 2, 3, 4, 5, 6].map((index) => ({ name: `r${index}`, kind: "applied", differences: [] }));
  expect(
    outcomeLines([...outcomes, { name: "r7", kind: "not-applied", message: "r7: locked", differences: [] }]),
  ).toEqual(["devices r1..r6: applied", "device r7: not-applied, locked", "  state: not changed by this plan"]);
});

test.each([
  ["ro", "rollback\n"],
  ["plan app", "approve\napply\n"],
  ["plan approve p-1 --dig", "--digest\n"],
  ["plan show p-1 --as m", "markdown\n"],
  ["service put ", ""],
  ["plan show ", ""],
])("completes %j without a server", async (line, out) => {
  expect(await runInProcess(["__complete", ...line.split(" ")], { TENURE_HOME: "/nonexistent" })).toEqual({
    code: 0,
    out,
    err: "",
  });
});

test("the completion script runs in bash", async () => {
  const { out } = await runInProcess(["completion", "bash"], {});
  const script = `${out} COMP_WORDS=(tenure plan re); COMP_CWORD=2; _tenure "$0"; echo "\${COMPREPLY[*]}"`;
  const launcher = fileURLToPath(new URL("../../../bin/tenure", import.meta.url));
  expect(execFileSync("bash", ["-c", script, launcher], { encoding: "utf8" })).toBe("retry refresh revert reject\n");
});

test("an empty string and a leaf of type empty are visible", () => {
  expect(valueText({ kind: "plain", type: "string", text: "" })).toBe('""');
  expect(valueText({ kind: "plain", type: "empty", text: "" })).toBe("present");
});

test("a commit needs a line of its own only for its link", () => {
  const plan = {
    state: "waiting",
    author: "bob",
    opened: "2030-01-02T03:04:05Z",
    waitsFor: "1 approval",
    approvals: [],
  };
  const id = "1a2b3c4d5e6f".repeat(3);
  expect(stateLines({ ...plan, commit: { id } })).toEqual([
    "Created by bob from commit 1a2b3c4d5e6f, 2030-01-02 03:04:05Z. It needs 1 approval.",
  ]);
  expect(stateLines({ ...plan, commit: { id, url: "https://git.example/c" } })[1]).toBe(
    "Commit: https://git.example/c",
  );
});
