/** The state parsers of IOS and EOS against public recordings, and against what the parsers of those projects found. */
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { loadProfile } from "../../client/cli/offline/profile-file.ts";
import { tableRules } from "../../plan/device/profile/cli-rules.ts";
import { parseTable } from "../../providers/cli/read-tables.ts";
import { withoutNoise } from "../../providers/cli/terminal-noise.ts";

const ROOT = process.env["TENURE_DIALOGUE_DIR"];
const NTC = "ntc-templates/tests";
const GENIE = "genieparser/src/genie/libs/parser";
const NAPALM = "napalm/test";

const has = (folder) => ROOT !== undefined && existsSync(join(ROOT, folder));
const textOf = (path) => readFileSync(join(ROOT, path), "utf8").replaceAll("\r", "");
const filesIn = (folder, pattern) =>
  has(folder)
    ? readdirSync(join(ROOT, folder), { recursive: true })
        .filter((name) => pattern.test(name))
        .map((name) => join(folder, name))
    : [];

/** Some recordings are indented, or hold the command and the prompt, which a shell removes. */
async function rowsOf(file, table) {
  const { shell } = await loadProfile(/eos/u.test(file) ? "arista-eos-cli" : "cisco-ios-cli");
  const lines = textOf(file)
    .split("\n")
    .filter((line) => !/^\s*(?:\S*#|sh(?:ow)? )/u.test(line));
  const indent = /^ */u.exec(lines.find((line) => line.trim() !== "") ?? "")[0];
  const output = lines
    .map((line) => (line.startsWith(indent) && table !== "interfaces" ? line.slice(indent.length) : line.trimStart()))
    .join("\n");
  return parseTable(table, tableRules(shell, table)[0], [{ command: file, text: withoutNoise(output, shell.noise) }]);
}

const pairs = (rows) => [...new Set(rows.map(({ key, value }) => `${key} = ${value}`))].sort();
const first = (text) => /[\w-]+/u.exec(text.replace("administratively ", ""))[0].toLowerCase();
const inVrf = (name, vrf) => (vrf && vrf !== "default" ? `${name.toLowerCase()} vrf ${vrf}` : name.toLowerCase());

/** By folder: the table, and the key and value of one parsed sample. */
const NTC_TABLES = {
  show_interfaces: ["interfaces", (each) => [each.interface, first(each.protocol_status)]],
  show_ip_bgp_neighbors: ["bgp", (each) => [inVrf(each.neighbor, each.vrf), first(each.bgp_state)]],
  show_ip_ospf_neighbor: ["ospf", (each) => [`${each.neighbor_id} on ${each.interface}`, first(each.state)]],
  show_isis_neighbors: ["isis", (each) => [`${each.system_id} (${each.type}) on ${each.interface}`, first(each.state)]],
  show_lldp_neighbors: [
    "lldp",
    (each) => [`${each.neighbor_name} (${each.neighbor_interface}) on ${each.local_interface}`, "present"],
  ],
  show_ip_route_summary: [
    "routes",
    (each) =>
      /^(?:internal|Total)/u.test(each.route_source)
        ? undefined
        : [`${each.route_source} (ipv4)`, Number(each.networks) + Number(each.subnets)],
  ],
};

describe.skipIf(!has(NTC))("ntc-templates", () => {
  const cases = ["cisco_ios", "arista_eos"].flatMap((platform) =>
    Object.keys(NTC_TABLES).flatMap((command) =>
      filesIn(`${NTC}/${platform}/${command}`, /\.raw$/u).map((file) => [file, command]),
    ),
  );
  test.for(cases)("%s", async ([file, command]) => {
    const [table, pairOf] = NTC_TABLES[command];
    const samples = parse(textOf(file.replace(/raw$/u, "yml")))
      .parsed_sample.map(pairOf)
      .filter(Boolean);
    expect(pairs(await rowsOf(file, table))).toEqual(pairs(samples.map(([key, value]) => ({ key, value }))));
  });
});

/** The expected results are Python source with other keys, so their values are compared. */
function valuesIn(text, name) {
  return [...text.matchAll(new RegExp(`["']${name}["']\\s*:\\s*["']?([\\w-]+)`, "gu"))].map(([, value]) =>
    value.toLowerCase(),
  );
}
const distinct = (values) => [...new Set(values.map(String))].sort();

/** It has `BGP state = Established up for 00:00:26`, a line that genieparser's expected result leaves out. */
const STATE_WITHOUT_COMMA = "iosxe/tests/ShowBgpNeighbors/cli/equal/golden_output3_output.txt";

describe.skipIf(!has(GENIE))("genieparser", () => {
  const cases = (parser) =>
    ["ios", "iosxe"].flatMap((os) =>
      filesIn(`${GENIE}/${os}/tests`, new RegExp(`^${parser}/cli/equal/.*output\\.txt$`, "u")),
    );
  const expectedOf = (file) => textOf(file.replace(/output\.txt$/u, "expected.py"));
  const values = async (file, table) => (await rowsOf(file, table)).map(({ value }) => value);

  test.for([
    ...cases("ShowInterfaces").map((file) => [file, "interfaces", "line_protocol"]),
    ...cases("ShowIpOspfNeighbor").map((file) => [file, "ospf", "state"]),
    ...cases("ShowIsisNeighbors").map((file) => [file, "isis", "state"]),
  ])("%s", async ([file, table, name]) => {
    const rows = new Map((await rowsOf(file, table)).map(({ key, value }) => [key, value]));
    expect([...rows.values()].sort()).toEqual(valuesIn(expectedOf(file), name).sort());
  });

  test.for(cases("Show(?:Ip)?Bgp(?:All)?Neighbors"))("%s", async (file) => {
    const expected = expectedOf(file);
    const states = file.endsWith(STATE_WITHOUT_COMMA) ? ["established"] : valuesIn(expected, "session_state");
    expect(distinct(await values(file, "bgp"))).toEqual(distinct(states));
    const counts = valuesIn(expected, "prefixes_current");
    if (counts.length === 0) return;
    const found = [...(await values(file, "bgp-sent")), ...(await values(file, "bgp-received"))];
    expect(distinct(found)).toEqual(expect.arrayContaining(distinct(counts)));
  });

  test.for(cases("ShowLldpNeighbors"))("%s", async (file) => {
    expect(await rowsOf(file, "lldp")).toHaveLength(Number(valuesIn(expectedOf(file), "total_entries")[0]));
  });

  test.for(cases("ShowIpRouteSummary"))("%s", async (file) => {
    const total = /^\s*Total +\d+ +(\d+)/mu.exec(textOf(file));
    const networks = Number(/\d+/u.exec(total[0])[0]) - Number(/^\s*internal +(\d+)/mu.exec(textOf(file))[1]);
    expect((await values(file, "routes")).reduce((sum, each) => sum + each)).toBe(networks + Number(total[1]));
  });
});

describe.skipIf(!has(NAPALM))("napalm", () => {
  test.for(filesIn(`${NAPALM}/ios`, /show_lldp_neighbors\.txt$/u))("%s", async (file) => {
    const total = /Total entries displayed: (\d+)/u.exec(textOf(file))?.[1];
    const listed = textOf(file).split("Port ID")[1].trim().split("\n");
    expect(await rowsOf(file, "lldp")).toHaveLength(Number(total ?? listed.length));
  });

  test.for(
    filesIn(`${NAPALM}/eos`, /show_ip(?:v6)?_bgp_neighbors_vrf_all\.text$/u).filter(
      (file) => textOf(file).trim() !== "",
    ),
  )("%s", async (file) => {
    const peers = JSON.parse(textOf(file.replace(/[^/]+$/u, "expected_result.json")));
    const listed = Object.entries(peers).flatMap(([vrf, byAs]) =>
      Object.values(byAs)
        .flat()
        .map((peer) => ({ ...peer, key: inVrf(peer.remote_address, vrf) })),
    );
    const sent = await rowsOf(file, "bgp-sent");
    for (const { key, value } of await rowsOf(file, "bgp")) {
      const peer = listed.find((each) => each.key === key);
      expect(peer?.up, key).toBe(value === "established");
      expect(sent.filter(({ of }) => of === key).map((row) => row.value)).toContain(peer.advertised_prefix_count);
    }
  });
});
