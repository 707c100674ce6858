import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { linesService } from "../../support/cli/lab.ts";
import { runInProcess } from "../../support/run-cli.ts";

const folder = mkdtempSync(join(tmpdir(), "tenure-typed-"));
afterAll(() => rmSync(folder, { recursive: true }));

function offline(command, ...texts) {
  const files = texts.map((text, at) => {
    const file = join(folder, `${at}.${text.startsWith("kind:") ? "yaml" : "cfg"}`);
    writeFileSync(file, text);
    return file;
  });
  return runInProcess([...command.split(" "), ...files], {});
}

const PORT = "interface GigabitEthernet1\n shutdown\n switchport mode access\n";

test("convert prints typed text in the device's spelling", async () => {
  const { out } = await offline("convert --profile frr --to cli", "conf t\nrouter ospf\npassive-int e1\nend");
  expect(out).toContain("interface e1\n ip ospf passive\n");
});

test.for([
  ["lost its indentation", PORT.replaceAll("\n ", "\n")],
  ["has a pager's prompt", `!\n --More-- \b\b\b   \b\b\b${PORT}end`],
])("compare finds no difference in a copy that %s", async ([, copy]) => {
  expect(await offline("compare --profile cisco-ios-cli --as cli", copy, PORT)).toMatchObject({ code: 0, out: "" });
  expect(await offline("compare --profile cisco-ios-cli --as cli", PORT, copy)).toMatchObject({ code: 0, out: "" });
});

test.for([
  ["typed", (text) => text],
  ["printed", (text) => `!\n${text}end`],
])("compare matches the negations of a %s text with its lines, as load does", async ([, framed]) => {
  const config = `logging host 192.0.2.14 transport udp port 1514\n${PORT} ip access-group EDGE in\n`;
  const compare = (more) => offline("compare --profile cisco-ios-cli", framed(config + more), framed(config));
  expect(await compare("no logging host 192.0.2.14\n")).toMatchObject({
    code: 3,
    out: expect.stringMatching(/^\{"op":"delete".*\n$/u),
  });
  expect(await compare(" no ip access-group EDGE\n")).toMatchObject({
    code: 1,
    err: expect.stringContaining('write "no ip access-group EDGE in"'),
  });
});

test("compare names a negation that matches no line, and validate does not", async () => {
  const config = "ntp server vrf MGMT 192.0.2.1\n";
  const compared = await offline("compare --profile arista-eos-cli", `${config}no ntp server 192.0.2.1`, config);
  expect(compared.err).toMatch(/cfg:2:1: warning: .*the nearest is "ntp server vrf MGMT 192.0.2.1"/u);
  expect((await offline("validate --profile arista-eos-cli", "no ntp server 192.0.2.1")).code).toBe(0);
});

test("validate refuses a typo, and accepts whatever a device has printed", async () => {
  const typo = await offline("validate --profile frr", "!\ninterface e1\n shutdwon\nend");
  expect(typo).toMatchObject({ code: 1, out: expect.stringMatching(/cfg:3:.*write "shutdown"/u) });
  expect((await offline("validate --profile cisco-ios-cli", `!\n${PORT} description Küche\nend`)).code).toBe(0);
});

test("service compile refuses a line that cannot be sent", async () => {
  const service = linesService("s", "r1", [{ lines: "interface GigabitEthernet1\n description Küche" }]);
  const run = await offline("service compile --profile cisco-ios-cli", service);
  expect(run).toMatchObject({ code: 1, err: expect.stringContaining("printable ASCII") });
});

const VRP = "#\ninterface GigabitEthernet0/0/1\n port default vlan 10\n stp edged-port enable\n#\n";

test.for(["huawei-vrp-cli", "hpe-comware-cli", "aruba-aoscx-cli", "cli-generic"])(
  "%s describes no commands, so compare prints none",
  async (profile) => {
    const compare = `compare --profile ${profile} --as cli`;
    expect(await offline(compare, VRP.replace("10", "20"), VRP)).toMatchObject({
      code: 1,
      out: "",
      err: expect.stringContaining(`profile ${profile} cannot write`),
    });
    expect((await offline(compare, VRP, VRP)).code).toBe(0);
  },
);

test("patterns do not give the negation of IOS to a platform with another layout", async () => {
  const profile = join(folder, "own.yaml");
  const own = "kind: device-profile\nname: own\nprovider: cli\nextends: huawei-vrp-cli";
  writeFileSync(profile, `${own}\ndialect: { patterns: "sysname {word}" }`);
  expect(await offline(`compare --profile ${profile} --as cli`, "vlan 1", VRP)).toMatchObject({ code: 1, out: "" });
});

test("the commands of a profile that cannot write come with a warning", async () => {
  const compare = (profile) => offline(`compare --profile ${profile} --as cli`, "hostname a", "hostname b");
  const warned = { code: 3, out: "hostname a\n", err: expect.stringContaining("these commands are unchecked") };
  expect(await compare("cisco-iosxr-cli")).toMatchObject(warned);
  expect(await compare("cisco-nxos-cli")).toMatchObject(warned);
  expect((await compare("cisco-ios-cli")).err).not.toContain("unchecked");
});

test.for(["huawei-vrp-cli", "hpe-comware-cli"])(
  "the closing line of %s is not configuration, and convert prints it",
  async (profile) => {
    const end = "return";
    const text = "vlan 1\nvlan 2\n";
    expect((await offline(`compare --profile ${profile}`, text, `${text}${end}\n`)).code).toBe(0);
    expect((await offline(`convert --profile ${profile} --to cli`, `${text}${end}\n`)).out).toBe(`${text}${end}\n`);
  },
);

test.for([
  ["int gi1\n desc uplink\n", " description uplink\n"],
  ["interface range GigabitEthernet1-2\n shutdown\n", "interface GigabitEthernet2\n shutdown\n"],
  ["sw(config)#hostname b\n", "hostname b\n"],
])("compare runs %j in a printed text, as load does", async ([typed, meant]) => {
  const compare = (text) => offline("compare --profile cisco-ios-cli", text, `hostname a\n${PORT}`);
  const expected = await compare(`hostname a\n${PORT}${meant}`);
  expect(await compare(`!\nhostname a\n${PORT}${typed}end`)).toMatchObject({ code: 3, out: expected.out });
});

test("compare keeps the unknown lines of a printed text", async () => {
  const { out } = await offline("compare --profile cisco-ios-cli", `!\n${PORT}vault mode\nno vault key\nend`, PORT);
  expect(out).toMatch(/vault mode[^]*no vault key|no vault key[^]*vault mode/u);
});

test("compare removes a line without a pattern that the same file negates", async () => {
  const config = `${PORT}ip wccp 61 redirect-list 5\n`;
  const run = await offline(
    "compare --profile cisco-ios-cli --as cli",
    `${config}no ip wccp 61 redirect-list 5\n`,
    config,
  );
  expect(run).toMatchObject({ code: 3, out: "no ip wccp 61 redirect-list 5\n" });
});
