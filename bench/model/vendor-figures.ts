/** The schema cache on the largest published sets: one process compiles, a second one loads the result. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Figure, boundedFigure, comparedFigure, medianSample, missingFigure } from "../figure.ts";
import { withFolder } from "../folder.ts";
import { runWork } from "../measure.ts";
import { IOS_XR, JUNOS_QFX } from "./vendor-sets.ts";

export async function vendorFigures(): Promise<readonly Figure[]> {
  return [...(await figuresOf("IOS-XR 7.11.2", IOS_XR)), ...(await figuresOf("Junos 24.4 QFX", JUNOS_QFX))];
}

async function figuresOf(name: string, folders: readonly string[]): Promise<readonly Figure[]> {
  const root = process.env["TENURE_VENDOR_DIR"];
  if (root === undefined || !folders.every((folder) => existsSync(join(root, folder))))
    return [missingFigure(name, `TENURE_VENDOR_DIR must contain ${folders.join(" and ")}`)];
  return withFolder(async (cache) => {
    const compiled = await runWork("model/vendor-work.ts", [cache, root, ...folders]);
    const cached = await runWork("model/vendor-work.ts", [cache, root, ...folders]);
    return [
      comparedFigure({
        name: `${name} from the cache, against compiling`,
        ours: medianSample(cached.samples),
        peer: medianSample(compiled.samples),
        atMost: 0.2,
        note: `${String(cached.facts["modules"])} modules, all features`,
      }),
      boundedFigure({
        name: `${name}, peak memory compiling`,
        unit: "MB",
        ours: Number(compiled.facts["megabytes"]),
        atMost: 1500,
      }),
      boundedFigure({
        name: `${name}, peak memory from the cache`,
        unit: "MB",
        ours: Number(cached.facts["megabytes"]),
      }),
      boundedFigure({
        name: `${name}, longest event loop stall`,
        unit: "s",
        ours: Math.max(Number(compiled.facts["stall"]), Number(cached.facts["stall"])),
        note: "wall time, compiling or loading",
      }),
    ];
  });
}
