import { describe, expect, test } from "vitest";
import { answerOf, refusalIn } from "../../../analysis/exec/answer.ts";
import { execProblem, parseExecCommand, readOnlyCommand } from "../../../analysis/exec/exec-command.ts";
import { pingCommand, repliesIn } from "../../../analysis/exec/ping.ts";
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { valueOf } from "../../support/results.ts";

const ios = await loadProfile("cisco-ios-cli");
const eos = await loadProfile("arista-eos-cli");
const frr = await loadProfile("frr");

/** The line that the device gets, or the refusal. */
function sent(text: string, { shell = {} } = ios): string {
  const parsed = parseExecCommand(text);
  if (parsed.kind === "error") return `refused: ${parsed.diagnostics[0]!.message}`;
  const command = parsed.value;
  const problem = execProblem(shell, command);
  if (problem !== undefined) return `refused: ${problem}`;
  return "ping" in command ? pingCommand(shell.ping!, command.ping) : valueOf(readOnlyCommand(shell, command.words));
}

const shown = (output: string, command = "show version", profile = ios): string =>
  answerOf(output, profile, valueOf(parseExecCommand(command)).filters).text;

describe("the command", () => {
  test.each([
    ["show version", "show version"],
    ["  SH  ip ro vrf red | i ^B", "show ip route vrf red"],
    ["sh int Gi1/0/1 status", "show interface Gi1/0/1 status"],
    ["show interfaces", "show interfaces"],
    ["sh run", "show running-config"],
    ["sh run int Vlan10", "show running-config interface Vlan10"],
    ["show ip bgp regexp ^64500$", "show ip bgp regexp ^64500$"],
    ["show version | include a; reload > flash:x", "show version"],
    ["ping 192.0.2.1", "ping 192.0.2.1 repeat 3"],
    ["ping vrf default 192.0.2.1", "ping 192.0.2.1 repeat 3"],
    ["ping 192.0.2.1 source 192.0.2.2 vrf red", "ping vrf red 192.0.2.1 source 192.0.2.2 repeat 3"],
  ])("%j is sent as %j", (typed, expected) => {
    expect(sent(typed)).toBe(expected);
  });

  test.each([
    "reload",
    "configure terminal",
    "show",
    "show v",
    "",
    "| include x",
    "show version\nreload",
    "show version\rreload",
    "show version\treload",
    "show version\u001a",
    "show version ; reload",
    "show version && reload",
    "show version > flash:x",
    "show version ?",
    "show version `reload`",
    "show version $(reload)",
    "show version $x",
    "show version file=x",
    "show version | redirect flash:x",
    "show version|tee flash:x",
    "show version | include a | append flash:x",
    "show version | include",
    "show version | include (",
    "show version | include a)|(b",
    "show logging process x to-file flash:x",
    "show logging $ process x to-file flash:x",
    "show running-config linenum",
    "show snmp community",
    "sh key ch",
    "show vtp password",
    "show tech-support",
    "ping",
    "ping example.net",
    "ping 192.0.2.1 repeat 100000",
    "ping 192.0.2.1 vrf -f",
    "ping 192.0.2.1 vrf",
  ])("%j is refused", (typed) => {
    expect(sent(typed)).toMatch(/^refused: /u);
  });

  test("a refusal lists the words that may follow", () => {
    expect(sent("sh vtp pass")).toContain('list "sh vtp pass" in shell.readOnly. After "show vtp" it lists: status');
  });

  test("a ping is refused if the profile cannot say all of it", () => {
    expect(sent("ping 2001:db8::1", frr)).toBe("ping ipv6 2001:db8::1");
    expect(sent("ping 192.0.2.1 vrf red", frr)).toMatch(/^refused: .* takes no vrf/u);
    expect(sent("ping 2001:db8::1 vrf red", eos)).toBe("ping vrf red ipv6 2001:db8::1 repeat 3");
  });

  test("a profile that only guesses its secrets does not print its configuration", async () => {
    for (const name of ["cisco-nxos-cli", "fortinet-fortios-cli", "huawei-vrp-cli", "mikrotik-routeros-cli"]) {
      const profile = await loadProfile(name);
      expect(sent(profile.shell!.show!, profile), name).toMatch(/^refused: /u);
    }
  });
});

describe("the answer", () => {
  test.each([
    "snmp-server community HIDDEN RO",
    "snmp-server host 192.0.2.1 HIDDEN",
    "username a privilege 15 secret 5 HIDDEN",
    "interface Vlan1\n standby 1 authentication HIDDEN",
    "key chain A\n key 1\n  key-string HIDDEN",
    "   7 :  authentication HIDDEN",
    '  Authentication text, string "HIDDEN"',
    '  Authentication MD5, key-string "HIDDEN"',
    "  Auth key : HIDDEN",
    "Community name: HIDDEN",
    '{"peer":"a","authKey":"HIDDEN"}',
    "%PARSER-5-CFGLOG_LOGGEDCMD: User:a  logged command:snmp-server host 192.0.2.1 HIDDEN",
    "-----BEGIN RSA PRIVATE KEY-----\nHIDDEN\nHIDDEN",
  ])("hides the secret of %j", (output) => {
    expect(shown(output)).toContain("(secret)");
    expect(shown(output)).not.toContain("HIDDEN");
  });

  test("hides a secret that only a pattern of the profile marks", () => {
    const profile = { ...ios, dialect: { patterns: ["service <name>\n  handshake {secret}"] } };
    expect(shown("service a\n handshake HIDDEN\nhandshake x", "show version", profile)).toBe(
      "service a\n handshake (secret)\nhandshake x",
    );
  });

  test("keeps ordinary output", () => {
    const output = `key chain A
 key 1
  accept-lifetime infinite
interface Vlan1
 description key account: ACME
  Hardware is EtherSVI, address is 0000.5e00.5301
      Community: 64500:1
    Bridge ID 800000005e005301`;
    expect(shown(output)).toBe(output);
  });

  test("a filter cannot find a secret", () => {
    expect(shown("snmp-server community HIDDEN RO", "sh run | include community H")).toBe("");
  });

  test.each([
    ["include ^a|c$", "a 1\nab\n b c"],
    ["i _b_", " b 1\n b c"],
    ["exclude . ", ""],
    ["e 1 | e c", "ab\n\nz"],
    ["begin ^ab", "ab\n b c\n\nz"],
    ["begin none", ""],
    ["section ^ab", "ab\n b c"],
    [String.raw`include ^\S`, "a 1\nab\nz"],
    [String.raw`include \D1|c\W`, "a 1\n b 1"],
    ["include [^a-z ]", "a 1\n b 1"],
  ])("| %s", (filter, expected) => {
    expect(shown("a 1\n b 1\nab\n b c\n\nz\n", `show version | ${filter}`)).toBe(expected);
  });

  test("a filter takes linear time", () => {
    expect(shown("a".repeat(5000), "show version | include (a+)+b")).toBe("");
  });

  test("a long answer is cut at a line, after its filter", () => {
    const output = `${`${"x ".repeat(499)}x\n`.repeat(1005)}last`;
    const { text, omittedLines } = answerOf(output, ios, []);
    expect([text.length, omittedLines]).toEqual([999_999, 6]);
    expect(shown(output, "show version | include last")).toBe("last");
  });

  test("an error counts only at the start", () => {
    expect(refusalIn("     ^\n% Invalid input detected at '^' marker.\n", ios)).toMatch(/^% Invalid/u);
    expect(refusalIn("Log Buffer:\n\n1\n2\nError: fan\n", ios)).toBeUndefined();
  });

  test.each([
    [ios, ".!!\nSuccess rate is 66 percent (2/3), round-trip min/avg/max = 1/1/1 ms", 2],
    [ios, "% VRF red does not have a usable source address", undefined],
    [eos, "3 packets transmitted, 0 received, +3 errors, 100% packet loss", 0],
    [frr, "4 packets transmitted, 4 packets received, 0% packet loss", 4],
  ])("the replies of a ping are counted (%#)", (profile, output, replies) => {
    expect(repliesIn(profile.shell!.ping!, output)).toBe(replies);
  });
});
