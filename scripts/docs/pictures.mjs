// `npm run docs:pictures`: makes the recording and the screenshots in docs/images/ by running Tenure on simulated
// devices. Needs Linux with `script` (util-linux), Git and Chromium. The diagrams there are plain SVG, edited as text.
import { join } from "node:path";
import { root, runCommand, setUp } from "../lib/setup.mjs";

const image = (name) => join(root, "docs", "images", name);

await runCommand(async () => {
  await setUp(["packages", "build", "temporal", "docs"]);
  // Imported only now, because they need the packages that were just installed.
  const { withLab } = await import("./pictures/lab.mjs");
  const { recordBadChange } = await import("./pictures/bad-change.mjs");
  const { takeScreenshots } = await import("./pictures/screenshots.mjs");
  await withLab(async (lab) => {
    await recordBadChange(lab, image("bad-change.svg"));
    await takeScreenshots(lab, image);
  });
  return 0;
});
