import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text as textOf } from "node:stream/consumers";
import { afterAll, describe, expect, test } from "vitest";
import { MIB, textExcess } from "../../../model/input-limits.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import { readUserBytes, readUserBytesSync, readUserFile } from "../../../runtime/user-file.ts";

const folder = mkdtempSync(join(tmpdir(), "tenure-user-file-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const LIMIT = { what: "notes", bytes: MIB, lines: 3, lineLength: 5, remedy: "shorten it" };
const TOO_LARGE = "larger than 1 MiB, the limit for notes; shorten it";

function sized(bytes: number): string {
  const path = join(folder, String(bytes));
  writeFileSync(path, "");
  truncateSync(path, bytes);
  return path;
}

describe.each([
  ["asynchronous", readUserBytes],
  ["synchronous", async (path, limit) => readUserBytesSync(path, limit)],
])("the %s reader", (_, read) => {
  test("reads a file of exactly the limit, in order", async () => {
    const content = Buffer.alloc(MIB, "0123456");
    writeFileSync(join(folder, "full"), content);
    expect((await read(join(folder, "full"), LIMIT)).equals(content)).toBe(true);
  });

  test.each([MIB + 1, 2 ** 33])("refuses a file of %d bytes", async (bytes) => {
    await expect(read(sized(bytes), LIMIT)).rejects.toThrow(`${sized(bytes)}: ${TOO_LARGE}`);
  });

  test("stops reading a device without an end", async () => {
    await expect(read("/dev/zero", LIMIT)).rejects.toThrow(`/dev/zero: ${TOO_LARGE}`);
  });
});

test("a named pipe is read to its end", async () => {
  const pipe = join(folder, "pipe");
  execFileSync("mkfifo", [pipe]);
  const [text] = await Promise.all([readUserFile(pipe, LIMIT), writeFile(pipe, "a\nb\n")]);
  expect(text).toBe("a\nb\n");
});

test("standard input is refused at the limit, while its writer keeps it open", async () => {
  const args = [join(packageRoot, "bin", "tenure"), "inventory", "load", "-", "--preview"];
  const child = spawn(process.execPath, args, { env: { ...process.env, TENURE_HOME: folder } });
  child.stdin.on("error", () => undefined).write(Buffer.alloc(32 * MIB + 1, "a"));
  expect(await textOf(child.stderr)).toContain("standard input: larger than 32 MiB, the limit for inventories");
});

test.each(["\n", "\r\n", "\r", "\r\r\n"])("lines that end with %j are counted and measured", (end) => {
  const excess = (...lines: string[]) => textExcess(lines.join(end), LIMIT);
  expect(excess("12345", "", "12345", "")).toBeUndefined();
  expect(excess("a", "", "", "d")).toEqual({ line: 4, message: "more than 3 lines, the limit for notes" });
  expect(excess("a", "123456")).toEqual({ line: 2, message: expect.stringContaining("longer than 5 characters") });
});

test("JSON values are counted outside strings", () => {
  const limit = { what: "notes", bytes: MIB, jsonValues: 3, remedy: "" };
  expect(textExcess(JSON.stringify({ a: '",,,[[{{\\', b: [1] }), limit)).toBeUndefined();
  expect(textExcess("[[[[]]]]", limit)?.message).toBe("more than 3 JSON values, the limit for notes");
});
