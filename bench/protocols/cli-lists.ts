/** The cost of one new entry in a large list that is replaced as a whole, as filter generators print it. */
import { importedItems } from "../../client/cli/offline/compile-offline.ts";
import { loadProfile } from "../../client/cli/offline/profile-file.ts";
import { readTypedFile } from "../../client/cli/offline/typed-file.ts";
import { dialectModule, dialectOf } from "../../codec/cli/dialect.ts";
import { withoutPauses } from "../../model/steps.ts";
import type { DataTree } from "../../model/tree.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { plannedCommands } from "../../plan/cli/planned-commands.ts";
import { applyOperations } from "../../plan/compare/apply-operations.ts";
import { compareGoal } from "../../plan/device/compare-device.ts";
import { plainDevice } from "../../plan/device/device-words.ts";
import { readData } from "../../plan/device/read-data-file.ts";
import { compileEdit } from "../../services/edits/compile-edit.ts";
import { proposeEdit } from "../../services/edits/propose-edit.ts";
import { presentTree } from "../../services/lines/present-lines.ts";
import { startClock } from "../clock.ts";
import { type BenchOptions, type Figure, type Sample, comparedFigure } from "../figure.ts";
import { inTurn } from "../measure.ts";
import { must } from "./cli-planning.ts";

const ENTRIES = 5000;
const MAX_AGAINST_NUMBERED = 2;
const MAX_GROWTH = 12;

interface ListKind {
  readonly name: string;
  readonly profile: string;
  readonly users: string;
  readonly list: string;
  /** The text for these entries. */
  readonly text: (entries: readonly string[]) => string;
  readonly seq: string;
  readonly rule: (at: number) => string;
}

const ROUTE_MAP = "route-map IN permit 10\n match ip address prefix-list L";
const PEER = "router bgp 64500\n neighbor 192.0.2.2 remote-as 64501";
const PREFIXES = {
  list: "ip prefix-list L",
  text: (entries: readonly string[]) => entries.map((each) => `ip prefix-list L ${each}\n`).join(""),
  seq: "seq ",
  rule: (at: number) => `permit 10.${at >> 8}.${at & 255}.0/24`,
};
const KINDS: readonly ListKind[] = [
  {
    ...PREFIXES,
    name: "IOS prefix list",
    profile: "cisco-ios-cli",
    users: `version 17.9\n${ROUTE_MAP}\n${PEER}\n neighbor 192.0.2.2 route-map IN in\n`,
  },
  {
    ...PREFIXES,
    name: "FRR prefix list",
    profile: "frr",
    users: `frr version 8.4.4\n${ROUTE_MAP}\n${PEER}\n address-family ipv4 unicast\n  neighbor 192.0.2.2 route-map IN in\n`,
  },
  {
    name: "IOS access list",
    profile: "cisco-ios-cli",
    users: "version 17.9\ninterface Vlan10\n ip access-group L in\n",
    list: "ip access-list extended L",
    text: (entries) => `ip access-list extended L\n${entries.map((each) => ` ${each}\n`).join("")}`,
    seq: "",
    rule: (at) => `permit tcp 10.${at >> 8}.${at & 255}.0 0.0.0.255 any eq ${1024 + (at % 97)}`,
  },
];

export async function listFigures({ runs }: BenchOptions): Promise<readonly Figure[]> {
  const figures: Figure[] = [];
  for (const kind of KINDS) {
    for (const [command, plan] of Object.entries(await plannersOf(kind))) {
      // The small list is repeated, so that both sides pay for their own garbage.
      const side = (size: number, form: keyof Texts): (() => Promise<Sample>) => {
        const texts = textsOf(kind, size);
        const text = command === "load" ? texts[form].edit : kind.users + texts[form].whole;
        return timed(plan(configOf(kind, size), text), ENTRIES / size);
      };
      const name = `${command} of a replaced ${kind.name} with one new entry in 5,000`;
      const ours = side(ENTRIES, "replaced");
      const numbered = await inTurn({ ours, peer: side(ENTRIES, "numbered") }, { runs });
      const small = await inTurn({ ours, peer: side(ENTRIES / 10, "replaced") }, { runs, warmUp: "none" });
      figures.push(
        comparedFigure({ name: `${name}, against a sequence number`, ...numbered, atMost: MAX_AGAINST_NUMBERED }),
        comparedFigure({ name: `${name}, against one in 500`, ...small, atMost: MAX_GROWTH }),
      );
    }
  }
  return figures;
}

/** The change as commands, and the list in a whole file. */
type Texts = Readonly<Record<"replaced" | "numbered", { readonly edit: string; readonly whole: string }>>;

function numberedEntries({ seq, rule }: ListKind, size: number): readonly string[] {
  return Array.from({ length: size }, (_, at) => `${seq}${(at + 1) * 10} ${rule(at)}`);
}

function configOf(kind: ListKind, size: number): string {
  return kind.users + kind.text(numberedEntries(kind, size));
}

function textsOf(kind: ListKind, size: number): Texts {
  const { list, text, seq, rule } = kind;
  const added = `${seq}15 ${rule(size)}`;
  const rules = text(Array.from({ length: size }, (_, at) => rule(at)).toSpliced(1, 0, rule(size)));
  return {
    replaced: { edit: `no ${list}\n${rules}`, whole: rules },
    numbered: { edit: text([added]), whole: text(numberedEntries(kind, size).toSpliced(1, 0, added)) },
  };
}

/** Returns the work to measure: from the texts to the commands and their undo. */
type Planner = (config: string, text: string) => () => void;

async function plannersOf(kind: ListKind): Promise<Record<"load" | "compare", Planner>> {
  const profile = await loadProfile(kind.profile);
  const module = { name: kind.profile, text: dialectModule(profile.dialect ?? {}) };
  const schema = must(compileYang([module], { implement: "all", features: "all" }));
  const dialect = dialectOf(schema)!;
  const reading = { format: "cli", nodes: "config" } as const;
  const read = (text: string): DataTree => must(readData(schema, { name: "running", text }, reading));
  const plan = (running: DataTree, goal: DataTree, written: readonly string[] | undefined): void => {
    const device = { ...plainDevice, quirks: profile.quirks };
    const { operations } = compareGoal(goal, running, { defaultsMode: "explicit", device });
    const commands = must(plannedCommands(running, applyOperations(running, operations), { written }))?.commands ?? [];
    const edits = commands.filter((each) => /permit|no /u.test(each));
    if (edits.length !== 1) throw new Error(`the ${kind.name} took ${edits.length} commands instead of one`);
  };
  return {
    compare: (config, text) => () => {
      const running = read(config);
      const options = { ...reading, role: "desired", profile, replaced: running, isSent: true } as const;
      const goal = must(readTypedFile(schema, dialect, { name: "new", text }, options));
      plan(running, goal, goal.written);
    },
    load: (config, text) => {
      const stored = importedItems(read(config));
      return () => {
        const desired = { device: "r1", name: "r1", moduleSet: "", items: new Map(stored), links: [] };
        const target = { device: "r1", schema, profile, desired, isSecret: () => false };
        const edit = must(withoutPauses(compileEdit({ kind: "load", file: { name: "new", text } }, target)));
        const state = { revision: 1, devices: new Map([["r1", desired]]), services: new Map(), definitions: new Map() };
        const proposal = proposeEdit(state, new Map([["r1", schema]]), new Map([["r1", edit]]), "bench");
        const items = new Map(stored);
        for (const { remove, put } of must(withoutPauses(proposal)).body.devices) {
          for (const path of remove) items.delete(path);
          for (const each of put) items.set(each.item.path, { ...each, since: 1 });
        }
        plan(read(config), presentTree(dialect, schema, items), edit.written);
      };
    },
  };
}

function timed(work: () => void, repetitions: number): () => Promise<Sample> {
  return () => {
    const stop = startClock();
    for (let count = 0; count < repetitions; count += 1) work();
    const { wall, cpu } = stop();
    return Promise.resolve({ wall: wall / repetitions, cpu: cpu / repetitions });
  };
}
