// The README's recording: a mistyped address takes down a BGP session, and the change is undone.
import { writeFileSync } from "node:fs";
import { animatedSvg } from "./animated-svg.mjs";
import { Recorder } from "./recorder.mjs";

const SIZE = { columns: 118, rows: 24 };
const TITLE = "A mistyped address takes down a BGP session, and Tenure undoes the change";

export async function recordBadChange(lab, file) {
  lab.edit("network/services/devices/ams-pe1.yaml", "10.1.0.1/30", "10.1.0.5/30");

  const recorder = new Recorder(lab.shell, SIZE);
  await recorder.comment("A typo in ams-pe1.yaml: the uplink now has 10.1.0.5/30 instead of 10.1.0.1/30.");
  await recorder.run("tenure service put network/ --origin net/network --check bgp --apply", {
    expected: "ams-pe1: rolled-back, health check failed",
  });
  await recorder.comment("The BGP session went down, so Tenure undid the change. Is the session back?");
  await recorder.run("tenure resource status ams-pe1", { expected: "established" });
  writeFileSync(file, animatedSvg({ ...SIZE, title: TITLE, frames: recorder.frames }));

  await lab.run("git restore .");
}
