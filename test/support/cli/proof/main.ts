/** Proves the FRR profile on real routers: `main.ts [SUBJECT..] [--release R] [--mode REGEX] [--command REGEX]`. */
import { parseArgs } from "node:util";
import { FRR_RELEASES } from "../frr-releases.ts";
import { proveSubject } from "./prove-subject.ts";
import { SUBJECTS } from "./subjects.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    release: { type: "string", multiple: true, default: FRR_RELEASES },
    mode: { type: "string", default: "" },
    command: { type: "string", default: "" },
  },
});
const names = SUBJECTS.map(({ name }) => name);
const unknown = positionals.find((name) => !names.includes(name));
if (unknown !== undefined) throw new Error(`no subject ${unknown}; the subjects are ${names.join(", ")}`);
const selection = { mode: new RegExp(values.mode, "u"), command: new RegExp(values.command, "u") };

for (const subject of SUBJECTS.filter(({ name }) => positionals.length === 0 || positionals.includes(name))) {
  const proofs = [];
  for (const release of values.release) {
    const proof = await proveSubject(subject, release, selection);
    console.log(`${subject.name} on ${release}: ${proof.tried} samples, ${proof.problems.length} problems`);
    for (const problem of proof.problems) console.log(`  ${problem}`);
    if (proof.problems.length > 0) process.exitCode = 1;
    proofs.push(proof);
  }
  const unproved = [...proofs[0].patterns.keys()].filter((name) => !proofs.some(({ patterns }) => patterns.get(name)));
  if (unproved.length > 0 && values.mode + values.command === "") console.log(`  never set: ${unproved.join(", ")}`);
}
