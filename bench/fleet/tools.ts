/** The same change with Tenure, a bare script, Nornir and Ansible, on the same devices. */
import { type Figure, type Sample, comparedFigure, medianSample } from "../figure.ts";
import { formatSeconds, markdownTable } from "../markdown.ts";
import { type Runner, elapsed, runPeer } from "./against-peer.ts";
import { ANSIBLE_FORKS } from "./ansible.ts";
import type { FleetLab } from "./lab.ts";

type Tool = "tenure" | Runner;
type Round = Readonly<Record<Tool, Sample>>;

const PEERS: readonly Runner[] = ["threads", "nornir", "ansible"];
const NAMES: Readonly<Record<Tool, string>> = {
  tenure: "Tenure, plan and apply",
  threads: "A bare ncclient script, 50 threads",
  nornir: "Nornir with ncclient, 20 threads",
  ansible: `Ansible's \`netconf_config\`, ${ANSIBLE_FORKS} forks`,
};

/** Elapsed times only; `runAnsible` says why. */
export async function toolFigures(lab: FleetLab, runs: number): Promise<readonly Figure[]> {
  await lab.importAll();
  // Warms the server and the devices. The peers start anew each time, so they have nothing to warm.
  await lab.changeLeaf("all-or-nothing");
  const rounds: Round[] = [];
  while (rounds.length < runs) rounds.push(await runRound(lab));
  const of = (tool: Tool): Sample => elapsed(medianSample(rounds.map((round) => round[tool])));
  return PEERS.map((peer, at) => ({
    ...comparedFigure({
      name: `one leaf on ${lab.devices.length} devices, elapsed; peer: ${NAMES[peer]}`,
      ours: of("tenure"),
      peer: of(peer),
    }),
    ...(at === 0 && { markdown: comparisonTable(of) }),
  }));
}

async function runRound(lab: FleetLab): Promise<Round> {
  return {
    tenure: await lab.changeLeaf("all-or-nothing"),
    threads: await runPeer(lab, "threads"),
    nornir: await runPeer(lab, "nornir"),
    ansible: await runPeer(lab, "ansible"),
  };
}

function comparisonTable(of: (tool: Tool) => Sample): string {
  const row = (tool: Tool): readonly string[] => [
    NAMES[tool],
    formatSeconds(of(tool).wall),
    tool === "tenure" ? "" : `${(of("tenure").wall / of(tool).wall).toFixed(2)} times as long`,
  ];
  return markdownTable(["Tool", "Elapsed time", "Tenure takes"], [row("tenure"), ...PEERS.map(row)]);
}
