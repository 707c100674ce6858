/**
 * Whole plans as files, from a device's desired state and services to what a person signs. Each folder of `whole-plan/`:
 *
 * - `01-input-desired.xml` is imported, `03-input-recorded.yaml` are services that desired state has and the device may lack,
 * - `02-input-observed.json` is what the device shows when the plan is made,
 * - `04-input-plan.json` says which plan, whether what the device shows is imported before (`first`), and what is peculiar to the
 *   device (`device`); `04-input-put.yaml` has the services that it puts,
 * - `05-output-plan.json` has header and section, digests left out; `06-output-plan.txt` is the text.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, it, vi } from "vitest";
import { dataFromJsonText } from "../../codec/json/data-from-json.ts";
import { dataFromXmlText } from "../../codec/xml/data-from-xml-text.ts";
import type { Lesson } from "../../plan/device/device-memory.ts";
import { type DeviceQuirks, noQuirks } from "../../plan/device/device-quirks.ts";
import { planText } from "../support/plan-text.ts";
import { GoldenFolder } from "../support/golden-folder.ts";
import { type LabOptions, type PlanWish, PlanningLab } from "../support/planning-lab.ts";
import { valueOf } from "../support/results.ts";
import { modules } from "../unit/plan/plan-model.ts";

const root = join(import.meta.dirname, "whole-plan");
const reading = { unknown: "error", nodes: "config", defaultsMode: "explicit", dialect: "tenure" } as const;

interface Story {
  readonly first?: "import";
  readonly options?: object;
  /** Unmanaged nodes and warnings of the read that the plan is made on. */
  readonly scope?: object;
  readonly device?: Pick<LabOptions, "basicMode" | "modules"> & {
    readonly profile?: object;
    readonly userLeafs?: readonly string[];
    readonly quirks?: Partial<DeviceQuirks>;
    /** What it taught before the plan is made. */
    readonly lesson?: Lesson;
  };
}

describe("plan of", () => {
  beforeEach(() => {
    vi.stubEnv("LOGIN_PASSWORD", "example");
    return () => vi.unstubAllEnvs();
  });

  it.each(readdirSync(root).sort())("%s", async (name) => {
    const folder = new GoldenFolder(join(root, name));
    const [desired, observed] = [folder.input("01-input-desired.xml"), folder.input("02-input-observed.json")];
    const recorded = folder.optionalInput("03-input-recorded.yaml");
    const yaml = folder.optionalInput("04-input-put.yaml");
    const {
      first,
      options,
      scope,
      device = {},
      ...wish
    } = JSON.parse(folder.input("04-input-plan.json")) as PlanWish & Story;
    const { basicMode = "explicit", userLeafs = [], lesson = {} } = device;
    const profile = {
      ...device.profile,
      userLeafs,
      managementPaths: ["/plan-net:net/interface[name='mgmt']"],
      quirks: {
        ...noQuirks,
        secrets: [{ path: "/plan-net:net/plan-net:password", returned: "stable" as const }],
        wholeDevice: ["/plan-net:net/plan-net:hostname"],
        sessionReset: ["/plan-net:net/plan-net:neighbor/plan-net:as"],
        ...device.quirks,
      },
    };
    const validationPolicy = {
      ...{ name: "site", exemptions: [] },
      rules: [{ codes: ["reference-missing"], severity: "error" }],
    } as const;
    const lab = await PlanningLab.open(
      { modules: [...modules, ...(device.modules ?? [])], profile, basicMode, validationPolicy },
      (schema) => valueOf(dataFromXmlText(schema, desired, { ...reading, source: "01-input-desired.xml" })),
    );
    try {
      // A reserved node can only have become desired before the profile reserved it.
      lab.changeProfile({ quirks: { ...profile.quirks, reserved: [] } });
      if (recorded !== undefined) await lab.record(recorded);
      lab.changeProfile(profile);
      lab.show((schema) =>
        valueOf(dataFromJsonText(schema, observed, { ...reading, source: "02-input-observed.json" })),
      );
      lab.showScope(scope);
      if (first === "import") await lab.import();
      await lab.teach(lesson);
      const { header, section } = await lab.plan(wish.kind === "put" ? { ...wish, yaml: yaml ?? "" } : wish, options);
      const documents = JSON.stringify({ header, section }, undefined, 2);
      // They change with whatever they are of; that they are right is tested where they are made.
      folder.expectOutputs({
        "05-output-plan.json": `${documents.replaceAll(/"[0-9a-f]{64}"/gu, '"(digest)"')}\n`,
        "06-output-plan.txt": planText(header, [section]),
      });
    } finally {
      await lab.close();
    }
  });
});
