// The README's recording: a mistyped address is refused, and a change that takes down a BGP session is undone.
import { writeFileSync } from "node:fs";
import { animatedSvg } from "./animated-svg.mjs";
import { Recorder } from "./recorder.mjs";

const SIZE = { columns: 118, rows: 24 };
const TITLE = "Tenure refuses a mistyped address, and undoes a change that takes down a BGP session";

export async function recordBadChange(lab, file) {
  lab.edit("network/services/devices/ams-pe1.yaml", "10.1.0.1/30", "10.1.0.5/30");

  const recorder = new Recorder(lab.shell, SIZE);
  await recorder.comment("A typo in ams-pe1.yaml: the uplink now has 10.1.0.5/30 instead of 10.1.0.1/30.");
  await recorder.run("tenure service put network/ --origin net/network", { expected: "The link breaks" });
  lab.edit("network/services/devices/ams-pe1.yaml", "[10.1.0.5/30]", "[]");
  await recorder.comment("Another slip: the address is deleted.");
  await recorder.run("tenure service put network/ --origin net/network --apply", {
    expected: "after the undo: back as before",
  });
  await recorder.comment("The BGP session went down, so Tenure undid the change. The session is back.");
  writeFileSync(file, animatedSvg({ ...SIZE, title: TITLE, frames: recorder.frames }));

  await lab.run("git restore .");
}
