/** The seeded laws of a resource on IOS, EOS and FRR over the CLI. */
import { describe } from "vitest";
import { CLI_SETS } from "../../support/resources/ci-sets.ts";
import { editSuite } from "../../support/resources/edits/edit-suite.ts";
import { copyLaw } from "../../support/resources/laws/copy-law.ts";
import { removalLaw } from "../../support/resources/laws/removal-law.ts";

describe.for(CLI_SETS)("$title", (set) => {
  editSuite(set);
  copyLaw(set.family);
  removalLaw(set.family);
});
