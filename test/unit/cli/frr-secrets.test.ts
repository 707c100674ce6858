import { expect, test } from "vitest";
import { selectLines } from "../../../codec/cli/predict/relations.ts";
import { stateOf } from "../../../codec/cli/predict/state.ts";
import { cliModel } from "../../support/cli/dialects.ts";

const frr = await cliModel("frr");

/** The innermost line, as a read masks it. */
function lineOf(rows) {
  const blocks = rows.split(" > ");
  const state = stateOf(frr.read(blocks.map((row, depth) => " ".repeat(depth) + row).join("\n")));
  return selectLines(state, blocks.map(() => "...").join(" > "))[0];
}

test.each([
  "password HIDDEN",
  "enable password HIDDEN",
  "key chain K > key 1 > key-string HIDDEN",
  "interface e1 > ip ospf authentication-key HIDDEN",
  "interface e1 > ip ospf message-digest-key 1 md5 HIDDEN",
  "interface e1 > ipv6 ospf6 authentication key-id 1 hash-algo md5 key HIDDEN",
  "interface e1 > isis password clear HIDDEN",
  "interface e1 > openfabric password md5 HIDDEN",
  "interface e1 > ip rip authentication string HIDDEN",
  "interface e1 > ip nhrp authentication HIDDEN",
  "router ospf > area 1 virtual-link 192.0.2.1 authentication-key HIDDEN",
  "router ospf > area 1 virtual-link 192.0.2.1 message-digest-key 1 md5 HIDDEN",
  "router isis A > area-password md5 HIDDEN authenticate snp validate",
  "router openfabric A > domain-password clear HIDDEN",
  "router bgp 1 > neighbor 192.0.2.1 password HIDDEN",
  "router bgp 1 vrf red > neighbor UP password HIDDEN",
  "mpls ldp > neighbor 192.0.2.1 password HIDDEN",
  "router pim > msdp peer 192.0.2.1 password HIDDEN",
  "segment-routing > traffic-eng > pcep > pce A > tcp-md5-auth HIDDEN",
])("only the secret of %j is hidden, and it stays hidden before unknown words", (rows) => {
  const { text, pattern } = lineOf(rows);
  expect(pattern.name).not.toBe("line");
  expect(text).toBe(rows.split(" > ").at(-1).replace("HIDDEN", "(secret)"));
  expect(lineOf(`${rows} later key HIDDEN`).text).not.toContain("HIDDEN");
});

test.each([
  "router ospf > area 1 virtual-link 192.0.2.1 authentication message-digest message-digest-key 1 md5 HIDDEN",
  "router isis A > area-password md5 HIDDEN HIDDEN",
  "router isis A > area-password sha256 HIDDEN",
  "interface e1 > vrrp 1 authentication HIDDEN HIDDEN",
  "interface e1 > ip rip authentication mode md5 key HIDDEN",
  "log file ftp://user:HIDDEN@192.0.2.1/log",
])("no pattern reveals the secret of %j", (rows) => {
  expect(lineOf(rows).text).not.toContain("HIDDEN");
});
