import { join } from "node:path";
import { packageRoot } from "../../runtime/package-root.ts";

/** Absolute path of the bundle, given to `Worker.create` as `workflowBundle: { codePath }`. */
export const workflowBundlePath: string = join(packageRoot, "dist", "workflow-bundle.js");
