/** Each object of the vendors' recorded configurations is adopted, edited in each way that it allows, and removed. */
import { afterAll, expect, test } from "vitest";
import { grouped } from "../../model/grouped.ts";
import { schemaPathOf } from "../../model/path.ts";
import type { Proved } from "../../services/discovery/findings.ts";
import { createDevice } from "../../simulator/create-device.ts";
import { families } from "../../simulator/families/families.ts";
import { Random } from "../fuzz/random.ts";
import { editAdopted } from "../support/resources/edits/edit-adopted.ts";
import { namesOn, shapeOf } from "../support/resources/edits/shapes.ts";
import { Tally } from "../support/resources/edits/tally.ts";
import { Trial, specOf } from "../support/resources/edits/trial.ts";
import { ResourceLab } from "../support/resources/lab.ts";
import { testSeed } from "../support/seed.ts";
import { readConfiguration } from "./recordings.ts";
import { missingInput, simulatedDevice } from "./simulated-device.ts";
import { vendorDevices } from "./vendor-devices.ts";

/** Of a kind with more objects, the first of each shape is edited. */
const ALL_UP_TO = 100;

const reports: string[] = [];
afterAll(() => void process.stdout.write(reports.join("")));

const recorded = vendorDevices.filter(({ family, provider }) => /iosxe|junos|eos|srlinux/u.test(family) && !provider);

for (const vendor of recorded) {
  const missing = missingInput(vendor);
  if (missing !== undefined) {
    test.skip(`${vendor.title}: ${missing}`, () => undefined);
    continue;
  }
  test(vendor.title, { timeout: 900_000 }, async () => {
    const { configuration } = vendor;
    const xml = "xml" in configuration ? configuration.xml : readConfiguration(configuration.file);
    const tree = createDevice(await simulatedDevice(vendor, xml), () => undefined).read("running", []);
    const lab = new ResourceLab(tree.schema);
    lab.load(tree);
    const proved = (await lab.discover()).proved.filter(({ obstacles }) => obstacles === undefined);
    const drafts = [...grouped(proved, ({ kind }) => kind).values()].flatMap((all) =>
      all.length > ALL_UP_TO ? [...grouped(all, shapeKey).values()].map(([first]) => first!) : all,
    );
    const tally = new Tally();
    const random = new Random(testSeed());
    for (const draft of drafts)
      await tally.guard(async () => {
        const trial = new Trial(lab, draft.kind, { moduleFaults: [families[vendor.family].dialectMusts] });
        await trial.adopt(draft);
        await editAdopted(trial, { shape: shapeOf(draft.kind, namesOn(lab, specOf(draft))), random, tally });
      });
    reports.push(tally.report(`${vendor.title}, edits of ${drafts.length} of ${proved.length} objects`));
    if (tally.violations().length > 0) expect.fail(tally.violations().join("\n"));
    expect(tally.counts.refused).toBeLessThan(tally.counts.exact + tally.counts.warned);
  });
}

/** The fields of the document, and the settings that it omits. */
function shapeKey({ body, omitted = [] }: Proved): string {
  return JSON.stringify([[...new Set(body.match(/\b[A-Za-z]\w*: /gu))], [...new Set(omitted.map(schemaPathOf))]]);
}
