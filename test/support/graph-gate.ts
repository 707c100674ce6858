import { existsSync } from "node:fs";
import { basename } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { FileOperations } from "../../graph/disk/files.ts";

/** While this file exists, a store on `withGraphGate` files does not begin to open its graph. */
export const graphGate = (dataFolder: string): string => `${dataFolder}/graph.gate`;

export function withGraphGate(files: FileOperations): FileOperations {
  return {
    ...files,
    async makeFolder(path) {
      while (basename(path) === "graph" && existsSync(`${path}.gate`)) await setTimeout(20);
      return files.makeFolder(path);
    },
  };
}
