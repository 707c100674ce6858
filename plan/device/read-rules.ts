/** Profile fields that define the managed scope of a device and how its replies are read. */
import { z } from "zod";

const modulePatterns = z.array(z.string().regex(/^[A-Za-z0-9_.*-]+$/, "a module name; * matches any text"));

export const readRules = z.object({
  managedModules: modulePatterns
    .exactOptional()
    .describe("The model family: modules whose top-level nodes are managed. Default: all."),
  unmanagedModules: modulePatterns.exactOptional().describe("Exceptions to managedModules."),
  readFilter: z
    .enum(["subtree", "none"])
    .exactOptional()
    .describe("Whether a read asks for the managed modules only. Default: subtree."),
  unknownNodes: z
    .enum(["error", "warn"])
    .exactOptional()
    .describe("A node that the modules lack: refuse the read, or list the node as unmanaged."),
  invalidValues: z
    .enum(["error", "warn"])
    .exactOptional()
    .describe("A value that its type forbids: refuse the read, or list the node as unmanaged."),
});

export type ReadRules = Readonly<z.output<typeof readRules>>;
