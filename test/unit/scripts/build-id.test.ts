import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const { sourceDigest } = (await import(join(import.meta.dirname, "../../../scripts/lib/build-id.mjs"))) as {
  sourceDigest: (root: string) => string;
};

const SOURCES = { "contract/api/fence.ts": "a\nb\n", "workflows/apply.ts": "c\n" };

function digestOf(files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), "tenure-build-id-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return sourceDigest(root);
}

test("the build id ignores the location, line endings, stray files and clients", () => {
  const elsewhere = {
    "workflows/apply.ts": "c\r\n",
    "contract/api/fence.ts": "a\r\nb\r\n",
    "contract/._fence.ts": "x",
    "contract/api/fence.ts.orig": "x",
    "console/page.ts": "x",
    "test/a.test.ts": "x",
  };
  expect(digestOf(elsewhere)).toBe(digestOf(SOURCES));
});

test.each(["contract/api/fence.ts", "workflows/apply.ts", "plan/documents/new.ts", "activities/new.ts"])(
  "the build id changes with %s",
  (file) => {
    expect(digestOf({ ...SOURCES, [file]: "changed\n" })).not.toBe(digestOf(SOURCES));
  },
);
