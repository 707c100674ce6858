/** `tenure site compile`: what goes to which stream, and the exit codes that a pipeline goes by. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { compileSite } from "../../../hosts/compile-site.ts";
import { offlineLab } from "../../support/offline-lab.ts";
import { valueOf } from "../../support/results.ts";
import { HOST_KEY, changed } from "../../support/site-lab.ts";
import { TINY_CONTRACT } from "../../support/tiny-contract.ts";

const lab = offlineLab();
const request = changed(() => undefined);
const goal = valueOf(compileSite(request)).text;
for (const { name, text } of Object.values(request.texts) as readonly { name: string; text: string }[])
  lab.write(name, text);
for (const { name, text } of TINY_CONTRACT) lab.write(join("contract", "schema", name), text);
lab.write("refused", request.texts.services.text.replace("net.harbour.web", "com.apple.web"));
lab.write("twice", request.texts.roles.text.replace('"cache"', '"cache": {}, "cache"'));
lab.write("broken", "services: [");
lab.write("binary", new Uint8Array([0x61, 0xff]));
lab.write("contract-without-schemas/schema/README", "");

const FILES = { services: "services", roles: "roles", writers: "writers", "device-trust": "trust" } as const;
const HOST = { host: "studio", platform: "macos", "host-key": HOST_KEY } as const;

function argv(changes: Readonly<Record<string, string>> = {}): readonly string[] {
  return [
    "site",
    "compile",
    ...Object.entries({ ...FILES, ...HOST, ...changes }).flatMap(([name, value]) => [`--${name}`, value]),
  ];
}

it("the goal is standard output to the last byte; notes go to standard error", async () => {
  const { code, out, err } = await lab.run(argv());
  expect({ code, out }).toEqual({ code: 0, out: goal });
  expect(err).toMatch(/^note: NOTHING WAS SCHEMA-VALIDATED/);
});

it("through the launcher too, and under the name buildfile", () => {
  const [, , ...options] = argv();
  expect(lab.launch(["site", "buildfile", ...options])).toMatchObject({ code: 0, out: goal });
});

it("a file may be standard input, one of them", async () => {
  expect(lab.launch(argv({ services: "-" }), request.texts.services.text)).toMatchObject({ code: 0, out: goal });
  expect(await lab.run(argv({ services: "-", roles: "-" }))).toMatchObject({ code: 2, out: "" });
});

it("--out writes the bytes there, and nothing to standard output", async () => {
  expect(await lab.run([...argv(), "--out", "studio.json"])).toMatchObject({ code: 0, out: "" });
  expect(readFileSync("studio.json", "utf8")).toBe(goal);
});

it("--json has goal and notes as one object", async () => {
  const { code, out, err } = await lab.run([...argv(), "--json"]);
  expect({ code, err }).toEqual({ code: 0, err: "" });
  expect(JSON.parse(out)).toEqual({
    host: "studio",
    goal: JSON.parse(goal) as unknown,
    notes: [expect.objectContaining({ code: "site-not-validated", severity: "warning" })],
  });
});

it("--tendcf, else TENDCF_DIR, names the contract; then no note is left", async () => {
  expect(await lab.run(argv({ tendcf: "contract" }))).toEqual({ code: 0, out: goal, err: "" });
  expect(lab.launch(argv(), "", { TENDCF_DIR: "contract" })).toEqual({ code: 0, out: goal, err: "" });
});

it("--project without the contract is a usage error: there is no projector but its own", async () => {
  expect(await lab.run([...argv(), "--project"])).toMatchObject({ code: 2, out: "" });
});

it("eval-nix without Nix, or without the file, says so and ends with 2", () => {
  const nowhere = { PATH: "nowhere" };
  const without = lab.launch(["site", "eval-nix", "services"], "", nowhere);
  expect(without).toMatchObject({ code: 2, out: "" });
  expect(without.err).toContain("Nix is not installed");
  expect(lab.launch(["site", "eval-nix", "no.nix"], "", nowhere)).toMatchObject({ code: 2, out: "" });
});

describe("exit codes", () => {
  it.each([
    ["a conflict", { services: "refused" }, "site-other-writer"],
    ["a key that stands twice", { roles: "twice" }, "yaml-duplicate-key"],
    ["a bad host key", { "host-key": "ed25519:" }, "site-host-key"],
    ["a platform that is not settled", { platform: "android" }, "site-platform"],
  ])("1 for %s: standard output is empty, and no file is written", async (_name, changes, code) => {
    const outcome = await lab.run([...argv(changes), "--out", "never.json"]);
    expect(outcome).toMatchObject({ code: 1, out: "" });
    expect(outcome.err).toContain(`[${code}]`);
    expect(existsSync("never.json")).toBe(false);
  });

  it.each([
    ["a file that is not there", { services: "nowhere" }],
    ["a file that is no YAML", { writers: "broken" }],
    ["a file that is no text", { "device-trust": "binary" }],
    ["a contract that is not there", { tendcf: "nowhere" }],
    ["a folder that is no contract", { tendcf: "contract-without-schemas" }],
    ["an unknown platform", { platform: "plan9" }],
  ])("2 for %s", async (_name, changes) => {
    const { code, out, err } = await lab.run(argv(changes));
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err).not.toBe("");
  });
});
