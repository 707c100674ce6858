/** Cuts words off configured lines and negates them. The simulator says what a switch does with each. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { treeOf } from "../../../codec/cli/predict/state.ts";
import { type Line, splitLines } from "../../../codec/cli/split-lines.ts";
import { missNotes } from "../../../codec/cli/typed/miss-reports.ts";
import { runText } from "../../../codec/cli/typed/run-text.ts";
import { typedText } from "../../../codec/cli/typed/typed-text.ts";
import { withoutPauses } from "../../../model/steps.ts";
import type { DataTree } from "../../../model/tree.ts";
import { textProblems } from "../../../plan/cli/text-problems.ts";
import type { Release } from "../../../simulator/shell/releases.ts";
import { ShellDevice } from "../../../simulator/shell/shell-device.ts";
import { ShellSession } from "../../../simulator/shell/shell-session.ts";
import { startingConfig } from "../../../simulator/shell/starting-config.ts";
import { FURTHER_LINES } from "../../support/cli/campus-tickets.ts";
import { difference } from "../../support/cli/campus.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { LEAF } from "../../support/cli/eos-tickets.ts";
import { randomConfig } from "../../support/cli/frr-configs.ts";
import { settingsOf } from "../../support/cli/frr-goals.ts";
import { runCount, testSeed } from "../../support/seed.ts";

const MORE_IOS = `${FURTHER_LINES.ios}logging host 192.0.2.14 transport udp port 1514
logging host 192.0.2.16 vrf MGMT
ip name-server vrf MGMT 192.0.2.53
ntp server vrf MGMT 192.0.2.60 prefer
snmp-server host 192.0.2.70 version 2c first
snmp-server enable traps snmp linkdown
ip route vrf MGMT 10.0.0.0 255.0.0.0 192.0.2.1 name lab
ip prefix-list OWN seq 5 permit 10.0.0.0/8 le 24
track 7 ip sla 1 reachability
interface GigabitEthernet1/0/20
 switchport port-security maximum 3
 ip access-group USERS in
 authentication event fail action authorize vlan 20
 dot1x pae authenticator
 storm-control broadcast level 5.00
 storm-control action trap
route-map OUT permit 10
 match ip address prefix-list OWN
 set as-path prepend 64500 64500
router ospf 1
 redistribute static subnets
 network 10.0.0.0 0.0.0.255 area 0
router bgp 64500
 neighbor 192.0.2.1 remote-as 64501
 neighbor 192.0.2.1 route-map OUT out
`;
const MORE_EOS = `logging vrf RED host 192.0.2.14 1514
ip name-server vrf RED 192.0.2.53
ntp server vrf RED 192.0.2.61 prefer
snmp-server host 192.0.2.70 vrf RED version 2c first
ip route vrf RED 0.0.0.0/0 192.0.2.1
interface Ethernet20
   ip access-group USERS in
   dot1x pae authenticator
   dot1x authentication failure action traffic allow vlan 20
   dot1x port-control auto
   dot1x mac based authentication always
   storm-control broadcast level 5
`;

/** EOS prints these settings with their default values too, and the configurations have those values. */
const ALREADY_TRUE = ["no spanning-tree mode", " no vxlan udp-port", " no max-lsa"];

type Model = Awaited<ReturnType<typeof cliModel>>;

/** Each with the lines of its blocks above it. */
function negations(lines: readonly Line[], above: readonly string[] = []): readonly (readonly string[])[] {
  const indent = " ".repeat(above.length);
  return lines.flatMap(({ text, children }) => {
    const words = text.startsWith("no ") ? [] : text.split(/\s+/u);
    const own = words.slice(1).map((_, at) => [...above, `${indent}no ${words.slice(0, at + 1).join(" ")}`]);
    return [...own, ...negations(children, [...above, indent + text])];
  });
}

function isNegatedLine(change: string): boolean {
  return /^\+ (?:.* > )?no /u.test(change);
}

/** As `tenure load` runs it on a device with a rollback timer, which may get lines without a pattern. */
function loaded(model: Model, start: DataTree, rows: readonly string[]) {
  const dialect = dialectOf(model.schema);
  const target = { start, keepsFixedLines: true, refusesTypos: false };
  const run = withoutPauses(runText(dialect, typedText(rows.join("\n"), dialect), target));
  const problems = withoutPauses(
    textProblems(dialect, run, { present: start, isPlanned: false, unknownLines: "none" }),
  );
  if (problems.length > 0) return { outcome: "refused", changes: [] };
  const changes = difference(settingsOf(model.print(start)), settingsOf(model.print(treeOf(run.state))));
  const isKnown = run.typed.at(-1).prediction.kind === "accepted";
  if (changes.some(isNegatedLine)) return { outcome: "new line", changes, isKnown };
  if (changes.length > 0) return { outcome: "removed", changes };
  if (withoutPauses(missNotes(run.misses, false)).length > 0) return { outcome: "named", changes };
  return { outcome: ALREADY_TRUE.includes(rows.at(-1)) ? "already true" : "vanished", changes };
}

function typedOnSwitch(release: Release, config: string, rows: readonly string[]): readonly string[] {
  const device = new ShellDevice(release.startsWith("ios") ? "ios" : "eos", config, { release });
  const before = settingsOf(device.fullText());
  const session = new ShellSession(device, "lab", undefined);
  for (const row of ["configure terminal", ...rows]) session.run(row);
  return difference(before, settingsOf(device.fullText()));
}

const FRR_SEEDS = Array.from({ length: runCount(1, 8) }, (_, at) => testSeed() * 100 + at);
const SUBJECTS = [
  ["cisco-ios-cli", "ios-15", [startingConfig("ios-15") + MORE_IOS]],
  ["cisco-ios-cli", "ios-xe-17", [startingConfig("ios-xe-17") + MORE_IOS]],
  ["arista-eos-cli", "eos-4.35", [startingConfig("eos-4.35"), LEAF + MORE_EOS]],
  [
    "frr",
    undefined,
    FRR_SEEDS.map((seed) => `frr version ${seed % 2 === 0 ? "8.4.4" : "10.3"}\n${randomConfig(seed)}`),
  ],
] as const;

test.for(SUBJECTS)("%s %s: no short negation vanishes or becomes a stray line", async ([profile, release, configs]) => {
  const model = await cliModel(profile);
  const counts: Record<string, number> = {};
  const faults: string[] = [];
  for (const config of configs) {
    const start = model.read(config);
    const cuts = negations(splitLines(model.print(start), dialectOf(model.schema)));
    const all = [...new Map(cuts.map((rows) => [rows.join("\n"), rows])).values()];
    const size = Math.min(all.length, runCount(40, Infinity));
    const sample = fc.subarray(all, { minLength: size, maxLength: size });
    for (const rows of (await fc.sample(sample, { seed: testSeed(), numRuns: 1 })).flat()) {
      const { outcome, changes, isKnown } = loaded(model, start, rows);
      counts[outcome] = (counts[outcome] ?? 0) + 1;
      const shown = (): readonly string[] => (release === undefined ? [] : typedOnSwitch(release, config, rows));
      // The patterns of FRR are proven on routers.
      const isKept = (): boolean =>
        release === undefined ? isKnown : shown().some((each) => isNegatedLine(each) && changes.includes(each));
      const isFault =
        outcome === "vanished" || (outcome === "new line" && !isKept()) || (outcome === "named" && shown().length > 0);
      if (isFault) faults.push(`${rows.join(" >")} is ${outcome}: ${changes.join()}; the switch: ${shown().join()}`);
    }
  }
  console.log(`${profile} ${release ?? ""}: ${JSON.stringify(counts)}`);
  expect(faults).toEqual([]);
});
