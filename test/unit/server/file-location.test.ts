/** Which single files `--prune` takes for files of its directory. */
import { expect, test } from "vitest";
import { fileLocation, isFileAt } from "../../../server/delivery/changes/newer-puts/file-location.ts";

test.each([
  ["net/a.yaml", "/git/net", "net", ["lab"], "inside"],
  ["./net/new/a.yaml", "/git/net/new", "prod", [], "inside"],
  ["a.yaml", "/git/net", "/git/net", [], "inside"],
  ["net/a.yaml", "/git/lab/net", "prod", ["lab"], "possible"],
  ["net/a.yaml", "/git/lab/net", "/git/net", [], "possible"],
  ["lab/net/a.yaml", "/git/lab/net", "net", [], "possible"],
  ["hotfix/a.yaml", "/git/hotfix", "net", [], "outside"],
  ["net/.old/a.yaml", "/git/net/.old", "net", [], "outside"],
  ["net/tests/a.yaml", "/git/net/tests", "net", [], "outside"],
])("%s in %s, for the origin %s beside %j: %s", (name, directory, origin, others, expected) => {
  const files = [{ name: "net/edge/b.yaml", directory: `${origin}/edge`, text: "" }];
  const submission = { files, directories: [origin], skipped: [`${origin}/tests`] };
  expect(fileLocation(submission, { name, directory }, [origin, ...others])).toBe(expected);
});

test.each([
  ["net/a.yaml", "/git/net", "net/a.yaml", "prod", true],
  ["a.yaml", "/git/net", "net/a.yaml", "prod", true],
  ["../net/a.yaml", "/git/net", "net/a.yaml", "prod", true],
  ["/git/net/a.yaml", "/git/net", "net/a.yaml", "prod", true],
  ["net/a.yaml", "/git/net", "./a.yaml", "net", true],
  ["a.yaml", "/git/net", "a.yaml", "prod", true],
  ["git/net/a.yaml", "/git/net", "a.yaml", "/git/net", true],
  ["b.yaml", "/git/net", "a.yaml", "/git/net", false],
  ["../hotfix/a.yaml", "/git/hotfix", "a.yaml", "net", false],
  ["a.yaml", "/git/hotfix", "a.yaml", "/git/net", false],
  ["lab/net/a.yaml", "/git/lab/net", "net/a.yaml", "net", false],
])("%s in %s is the file %s of %s: %s", (name, directory, source, origin, expected) => {
  expect(isFileAt({ name, directory }, { source, directory: origin })).toBe(expected);
});
