import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ExportLog } from "../../../client/cli/export/export-commits.ts";
import { fileNamer, fileText } from "../../../client/cli/export/export-files.ts";
import { ExportRepository } from "../../../client/cli/export/export-repository.ts";

const TIME = "2030-01-31T12:00:00.000Z";

function written(version: number, cursor: number, user = "anna") {
  const read = { device: "d-1", version, cursor: String(cursor), time: TIME, source: "drift-check" };
  return { version: { ...read, author: { kind: "device", user } }, name: "r1", file: "r1.cfg", text: "ü\n" };
}

test("a commit says which versions are lost, and when the server was restored", () => {
  const log = new ExportLog([]);
  expect(log.versionCommit(written(4, 10)).message).toContain("Versions 1 to 3 were no longer kept");
  expect(log.versionCommit(written(5, 11)).message).not.toMatch(/kept|restored/u);
  expect(log.versionCommit(written(5, 12)).message).toContain("restored from a backup");
});

test("a user name from a device forges neither a trailer nor an author", async () => {
  const folder = mkdtempSync(join(tmpdir(), "tenure-export-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const odd = ["a <b@c>\n\nTenure-Cursor: 99", " ", '"', "--exec=x", "é\\$(id)\u0000\ud800"];
  const log = new ExportLog([]);
  const trailers = await ExportRepository.use(
    { terminal: { environment: { GIT_DIR: "elsewhere" } } },
    folder,
    async (repository) => {
      await repository.append(odd.map((user, at) => log.versionCommit(written(at + 1, at + 7, user))));
      return repository.trailers();
    },
  );
  expect(trailers.flatMap((each) => each.get("Tenure-Cursor") ?? [])).toEqual(["7", "8", "9", "10", "11"]);
  execFileSync("git", ["-C", folder, "fsck", "--strict"]);
  expect(execFileSync("git", ["-C", folder, "log", "--format=%an|%ae|%at", "HEAD~4"], { encoding: "utf8" })).toBe(
    `a ?b@c???Tenure-Cursor: 99||${Date.parse(TIME) / 1000}\n`,
  );
});

test("file names stay in their directory, and apart where case is ignored", () => {
  const names = ["r1.ams", "SW1", "sw1", "../a b", "Core"];
  expect(names.map(fileNamer(names))).toEqual(["r1.ams.cfg", "%53%571.cfg", "sw1.cfg", "%2e.%2fa%20b.cfg", "Core.cfg"]);
});

test("a file says what it omits, in comments", () => {
  const text = fileText("r1", {
    comment: "#",
    guessesSecrets: false,
    text: "set a\n",
    omitted: ["/x[k='a\nb'] (unknown)"],
  });
  expect(text.split("\n").filter((line) => !line.startsWith("#"))).toEqual(["set a", ""]);
  expect(text).toContain("# Omitted: /x");
});
