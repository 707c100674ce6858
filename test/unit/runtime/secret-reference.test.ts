import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { resolveSecret } from "../../../runtime/secrets/secret-reference.ts";
import { testFolder } from "../../support/graph-bodies.ts";

test.each([
  ["file", "\uFEFF two words \r\n", 0o600, { text: " two words " }],
  ["file", "\n", 0o600, { problem: "the secret is empty" }],
  ["file", Buffer.of(0xfc), 0o600, { problem: "the secret is not UTF-8" }],
  ["file", "medlar", 0o644, { problem: "other users have access to the file; set its mode to 0600" }],
  ["command", "#!/bin/sh\necho medlar", 0o700, { text: "medlar" }],
  ["command", "#!/bin/sh\necho medlar >&2; exit 1", 0o700, { problem: "the command failed or timed out" }],
])("%s with %j", async (kind, content, mode, expected) => {
  const folder = testFolder();
  mkdirSync(folder, { recursive: true });
  const path = join(folder, "a secret");
  writeFileSync(path, content);
  chmodSync(path, mode);
  expect(await resolveSecret(`${kind}:${path}`)).toEqual(expected);
});
