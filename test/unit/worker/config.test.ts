import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type TenureConfig, readConfig, readConfiguredApproval } from "../../../worker/settings/config.ts";
import { testFolder } from "../../support/graph-bodies.ts";

function configWith(create: (file: string) => void): Promise<TenureConfig> {
  const folder = testFolder();
  create(join(folder, "config.yaml"));
  return readConfig(folder);
}
const configOf = (text: string | Buffer): Promise<TenureConfig> => configWith((file) => writeFileSync(file, text));

test("an absent, empty or commented file means defaults", async () => {
  const defaults = await readConfig(testFolder());
  expect(defaults.transaction.maxDevices).toBe(500);
  expect(await configOf("")).toEqual(defaults);
  expect(await configOf("# nothing yet\n")).toEqual(defaults);
});

test.each<[string, (file: string) => void]>([
  ["a dangling link", (file) => symlinkSync("missing.yaml", file)],
  ["a link loop", (file) => symlinkSync("config.yaml", file)],
  ["a directory", (file) => mkdirSync(file)],
  ["invalid YAML", (file) => writeFileSync(file, "approval: {author: ")],
  ["a repeated key", (file) => writeFileSync(file, "approval: {author: may-not-approve}\napproval: {}\n")],
  ["a no-break space", (file) => writeFileSync(file, "approval:\u00a0x\n  author: may-not-approve\n")],
])("%s is an error, not the default approval policy", async (_, create) => {
  await expect(configWith(create)).rejects.toMatchObject({
    name: "ConfigError",
    message: expect.stringContaining("config.yaml"),
  });
});

test("approval.expiresAfter takes a duration or seconds, also with a BOM and CRLF", async () => {
  for (const value of ["2h", "7200"]) {
    const config = await configOf(`\ufeffapproval:\r\n  expiresAfter: ${value}\r\n`);
    expect((await readConfiguredApproval(testFolder(), config)).expiresAfterMs).toBe(7_200_000);
  }
  await expect(configOf("approval: {expiresAfter: soon}")).rejects.toThrow("expiresAfter: expected a duration");
});

test("reads UTF-16 and merge keys", async () => {
  const text = "\ufeffapproval:\r\n  <<: { author: may-not-approve }\r\n";
  const config = await configWith((file) => {
    writeFileSync(file, Buffer.from(text, "utf16le"));
  });
  expect(config.approval.author).toBe("may-not-approve");
});

test("a section whose settings are commented out has its defaults", async () => {
  expect(await configOf("approval:\n  # author: may-not-approve\nwebhooks:\n")).toEqual(await configOf(""));
});

test.each([
  ["api: {}\naproval:\n  author: x", "line 2: unknown field aproval"],
  ["approval:\nauthor: may-not-approve", "line 2: unknown field author"],
  ["approval:\n  author:", "line 2: approval.author: expected one of may-approve, may-not-approve"],
  ["api:\n  plaintext: yes", "line 2: api.plaintext: expected true or false"],
  ["transaction:\n  confirmWindow: 5", "line 2: transaction.confirmWindow: expected at least 10"],
  ["auth:\n  publicUrl: tenure.example.net", "line 2: auth.publicUrl: expected a URL"],
  ["api:\n  tls: {cert: a}", "api.tls.key: required field is missing"],
])("%j is refused with its line and setting", async (text, message) => {
  await expect(configOf(text)).rejects.toThrow(message);
});

test("a removed setting gives a warning, and the others still count", async () => {
  const config = await configOf("api:\n  port: 8470\n  earlierCli: 0.11.3\n");
  expect(config.api).toEqual({ port: 8470 });
  expect(config.warnings).toEqual([expect.stringContaining("api.earlierCli was removed")]);
});
