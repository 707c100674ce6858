/** Reading, finding and approving plans on the command line. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { mtuOn, mtuPath, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

let site;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site.stop());

const run = (words, terminal, more) =>
  runInProcess(words, { TENURE_HOME: site.folder, TENURE_ACTOR: "operator1", ...more }, terminal);
const output = async (...words) => (await run(words)).out;
const answering = (reply) => ({ outIsTerminal: true, ask: () => Promise.resolve(reply) });
const titles = async (...filter) =>
  JSON.parse(await output("plan", "list", "--json", ...filter)).map(({ title }) => title);

function put(mtu) {
  const file = join(site.folder, "uplinks.yaml");
  writeFileSync(file, mtuService({ name: "uplinks", definition: "mtu", mtu, targets: ["e1", "e2"] }));
  return ["service", "put", file];
}

test("cases 160 and 162: a plan is shown, approved at the prompt, listed and explained", async () => {
  const devices = [...(await site.imported(["e1"])), ...(await site.imported(["e2"]))];
  expect(await run([...put(1600), "--apply"])).toMatchObject({ code: 2, out: "" });
  const applied = await run([...put(1600), "--apply", "--comment", "CHG-7"], answering("y"));
  expect(applied).toMatchObject({ code: 0, out: expect.stringContaining("\u001b[32m  +   mtu 1600") });
  const declined = await run([...put(9000), "--apply"], answering(""), { NO_COLOR: "1" });
  expect(declined).toMatchObject({ code: 1, out: expect.stringContaining("\n  ~   mtu 1600 -> 9000\n") });
  expect(declined.out).toMatch(/^2 changes on 2 devices\.[^]*\nTo approve: tenure approve p-\w+\n$/mu);
  expect(devices.map((device) => mtuOn(device))).toEqual(["1600", "1600"]);

  expect(await titles("--open", "--device", "e2")).toEqual(["update service uplinks (mtu 1600 -> 9000)"]);
  expect(await titles("--state", "applied", "--service", "uplinks")).toEqual(["create service uplinks"]);
  expect(await titles("--author", "nobody")).toEqual([]);
  expect(await output("history", "e1", mtuPath())).toContain("create service uplinks: CHG-7");
  expect(await output("show", "e1", "--as", "xml")).toMatch(/\n +<mtu>1600<\/mtu>\n/u);
  expect(await output("__complete", "drift", "e1", "e2")).toBe("e2\n");

  const warning = /e2: first imported at revision 2.*--to 2/u;
  expect(await output("rollback", "--to", "1", "--preview")).toMatch(warning);
  const markdown = await output("rollback", "--to", "1", "--as", "markdown");
  expect(markdown).toMatch(/^## Change \S+: roll back to revision 1\n[^]*```diff\n[^]*\n- +mtu 1600/u);
  expect(markdown).toMatch(warning);
});

test("case 150: no command prints a comment or a device's value raw", async () => {
  const [device] = await site.imported(["t1"]);
  const text = "one\nforged\u009b\u202e";
  const contact = "/tenure-demo-system:system/contact";
  const expectEscaped = async (...words) => {
    const { out, err } = await run(words);
    expect(out, words.join(" ") + err).toContain(String.raw`forged\u{9b}\u{202e}`);
    expect(out + err, words.join(" ")).not.toMatch(/^forged|[\u009b\u202e]/mu);
  };
  device.edit(`<system xmlns="urn:tenure:demo:system"><contact>${text}</contact></system>`);
  await expectEscaped("drift", "t1");
  await expectEscaped("import", "t1", "--preview");
  const [{ revision }] = await site.importOf("t1");
  await expectEscaped("blame", "t1");
  await expectEscaped("history", "t1", contact);
  await expectEscaped("diff", String(revision - 1), String(revision));
  await expectEscaped("set", "t1", contact, "noc", "--preview");

  const { plan, digest, title } = JSON.parse(await output("set", "t1", mtuPath(), "9000", "--title", text, "--json"));
  expect(title).toBe(text);
  await run(["plan", "approve", plan, "--digest", digest, "--hold", "--comment", text]);
  await run(["plan", "cancel", plan, "--comment", text]);
  await expectEscaped("plan", "show", plan);
  await expectEscaped("plan", "show", plan, "--as", "markdown");
  await expectEscaped("plan", "list");
  await expectEscaped("audit");
  await run(["set", "t1", contact, "noc", "--record", "--comment", text]);
  await expectEscaped("history");
});
