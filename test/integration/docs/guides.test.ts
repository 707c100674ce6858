/** Runs the examples of the guides against the simulator. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { followPage } from "../../support/examples/follow.ts";

const guides = readdirSync(join(packageRoot, "docs", "guides")).map((name) => `docs/guides/${name}`);
const withLab = ["README.md", "docs/concepts.md", ...guides].filter((page) =>
  readFileSync(join(packageRoot, page), "utf8").includes("<!-- lab: "),
);

test.each(withLab)(
  "the examples of %s print what the page shows",
  (page) => followPage(join(packageRoot, page)),
  600_000,
);
