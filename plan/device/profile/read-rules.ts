/** Profile fields that define the managed scope of a device and how its replies are read. */
import { z } from "zod";
import { factRules } from "./fact-rules.ts";

const modulePatterns = z.array(z.string().regex(/^[A-Za-z0-9_.*-]+$/, "expected a module name; * matches any text"));

const localName = z.string().regex(/^[A-Za-z_][A-Za-z0-9_.-]*$/, "expected a name without prefix");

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
  ignoredNodes: z
    .array(z.string().min(1))
    .exactOptional()
    .describe("Top-level elements or members that are not configuration, such as a file header."),
  ignoredAnnotations: z.array(localName).exactOptional().describe("Annotations that are dropped without a warning."),
  deactivationMarks: z
    .array(z.strictObject({ name: localName, value: z.string() }))
    .exactOptional()
    .describe('Annotations that deactivate a node, in addition to inactive="inactive" and active="false".'),
  xmlDialect: z
    .strictObject({
      namespaces: z
        .array(z.string())
        .exactOptional()
        .describe("Elements in these namespaces are matched by local name."),
      keywordKeys: z
        .strictObject({ keyword: localName, value: localName })
        .exactOptional()
        .describe("Two list keys that the device encodes as one element: <KEYWORD>VALUE</KEYWORD>."),
      hint: z.string().exactOptional().describe("How to make the device use standard XML."),
    })
    .exactOptional()
    .describe("Departures from the XML encoding of RFC 7950."),
  facts: factRules.exactOptional(),
});

export type ReadRules = Readonly<z.output<typeof readRules>>;
