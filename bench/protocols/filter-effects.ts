/** What the comparison of filters adds to the planning of one IOS device, against that planning without it. */
import { loadProfile } from "../../client/cli/offline/profile-file.ts";
import { dialectModule } from "../../codec/cli/dialect.ts";
import type { DataTree } from "../../model/tree.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { plannedCommands } from "../../plan/cli/planned-commands.ts";
import { applyOperations } from "../../plan/compare/apply-operations.ts";
import { compareGoal } from "../../plan/device/compare-device.ts";
import { plainDevice } from "../../plan/device/device-words.ts";
import { readData } from "../../plan/device/read-data-file.ts";
import { filterChanges } from "../../services/filters/filter-changes.ts";
import { filterEffects } from "../../services/filters/filter-effects.ts";
import { startClock } from "../clock.ts";
import { type BenchOptions, type Figure, type Sample, comparedFigure } from "../figure.ts";
import { inTurn } from "../measure.ts";
import { must } from "./cli-planning.ts";

const ENTRIES = 5000;
const LAST = " 50010 deny ip any any";

const EDITS = [
  { name: "one entry of 5,000", from: / 25000 .*/u, to: " 25000 permit tcp any any eq 22", atMost: 1 },
  { name: "the last entry, which matches every packet", from: LAST, to: " 50010 permit ip any any", atMost: 1 },
  { name: "a port's VLAN, beside that list", from: "access vlan 10", to: "access vlan 20", atMost: 0.02 },
];

export async function filterFigures({ runs }: BenchOptions): Promise<readonly Figure[]> {
  const profile = await loadProfile("cisco-ios-cli");
  const module = { name: "ios", text: dialectModule(profile.dialect ?? {}) };
  const schema = must(compileYang([module], { implement: "all", features: "all" }));
  const read = (text: string): DataTree =>
    must(readData(schema, { name: "config", text }, { format: "cli", nodes: "config" }));
  const options = { defaultsMode: "explicit", device: { ...plainDevice, quirks: profile.quirks } } as const;
  const config = switchConfig();
  const figures: Figure[] = [];
  for (const { name, from, to, atMost } of EDITS) {
    const goal = read(config.replace(from, to));
    const plan = (): readonly [DataTree, DataTree] => {
      const running = read(config);
      const expected = applyOperations(running, compareGoal(goal, running, options).operations);
      must(plannedCommands(running, expected));
      return [running, expected];
    };
    const [running, expected] = plan();
    const compare = (): void => {
      const effects = filterEffects(filterChanges(profile, running, expected));
      if (effects.some(({ filter }) => filter?.verdict !== "changed")) throw new Error(`no exact answer for ${name}`);
    };
    const sides = await inTurn({ ours: timed(compare), peer: timed(plan) }, { runs });
    const note = "against parsing the running configuration, comparing it, and ordering the commands and their undo";
    figures.push(comparedFigure({ name: `filters of a plan that edits ${name}`, ...sides, atMost, note }));
  }
  return figures;
}

function timed(work: () => unknown): () => Promise<Sample> {
  return () => {
    const stop = startClock();
    work();
    return Promise.resolve(stop());
  };
}

/** Hosts, networks and ports vary, and every seventh entry denies. */
function switchConfig(): string {
  const entries = Array.from({ length: ENTRIES }, (_each, at) => {
    const source = at % 3 === 0 ? `host 10.${at >> 8}.${at & 255}.9` : `10.${at >> 8}.${at & 255}.0 0.0.0.255`;
    const rule = `${at % 2 === 0 ? "tcp" : "udp"} ${source} host 172.16.${at % 199}.${1 + (at % 53)} eq ${1024 + (at % 97)}`;
    return ` ${at + 1}0 ${at % 7 === 0 ? "deny" : "permit"} ${rule}`;
  });
  const ports = Array.from(
    { length: 48 },
    (_each, at) => `interface GigabitEthernet1/0/${at + 1}\n switchport access vlan 10`,
  );
  const uplink = "interface Vlan10\n ip address 192.0.2.1 255.255.255.0\n ip access-group EDGE in";
  return ["version 17.9", ...ports, uplink, "ip access-list extended EDGE", ...entries, LAST, "end", ""].join("\n");
}
