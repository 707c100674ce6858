import { expect, test } from "vitest";
import {
  type FileResult,
  type TestResults,
  excusingHang,
  filesToRepeat,
  summaryOf,
  withRepeated,
} from "../../support/test-results.ts";
import { hangMessage, watchDatabase } from "../../support/foreign-hang.ts";
import { watched } from "../../../graph/database/hang-watch.ts";

const file = (name: string, more: Partial<FileResult> = {}): FileResult => ({
  ...{ file: name, hang: undefined, passed: 2, failures: [], skipped: [], earlier: [] },
  ...more,
});
const failing = (name: string, more: Partial<FileResult> = {}): FileResult =>
  file(name, { passed: 1, failures: [`${name}: it stands still`], hang: "netconfd sent no hello", ...more });
const run = (...files: readonly FileResult[]): TestResults => ({ files, outside: [] });

test("files are run again only if every failure is a recognised hang", () => {
  expect(filesToRepeat(run(file("a"), failing("b"), failing("c")))).toEqual(["b", "c"]);
  expect(filesToRepeat(run(failing("a"), failing("b", { hang: undefined })))).toEqual([]);
  expect(filesToRepeat({ ...run(failing("a")), outside: ["no memory"] })).toEqual([]);
});

test("a file that passes at another try counts once, and what went wrong stays told", () => {
  const results = withRepeated(run(file("a"), failing("b")), run(file("b")));
  expect(summaryOf(results)).toBe("run again after a hang: b: netconfd sent no hello\n\n4 passed, 0 failed, 0 skipped");
});

test("a file that fails at every try is a failure", () => {
  const results = withRepeated(run(file("a"), failing("b")), run(failing("b")));
  expect(summaryOf(results)).toBe(
    "failed: b: it stands still\nrun again after a hang: b: netconfd sent no hello\n\n3 passed, 1 failed, 0 skipped",
  );
});

test("a time-out alone is not a recognised hang, and a hang does not excuse a failed assertion", () => {
  const timeout = { name: "Error", message: "Test timed out in 240000ms." };
  const hang = { name: "Error", message: `did not start: ${hangMessage("netconfd", "sent no hello")}\nlog` };
  expect(excusingHang([timeout])).toBeUndefined();
  expect(excusingHang([timeout, hang])).toBe("netconfd sent no hello");
  expect(excusingHang([hang, { name: "AssertionError", message: "expected 1 to be 2" }])).toBeUndefined();
});

test("a database call that does not return is recognised; one that returns is not", async () => {
  const messages: string[] = [];
  let answer = (): void => undefined;
  const stop = watchDatabase((message) => {
    messages.push(message);
    answer();
  }, 1);
  await watched(undefined, "RETURN 1", Promise.resolve());
  await watched(undefined, "RETURN 2", new Promise<void>((resolve) => (answer = resolve)));
  stop();
  expect(messages.map((message) => excusingHang([{ message }]))).toEqual(["LadybugDB did not answer: RETURN 2"]);
});
