/** The spec that an exclusive Native document would need to state its subtrees as they are now. */
import { parse } from "yaml";
import { z } from "zod";
import { nativeKind } from "../../resources/kinds/native.ts";
import { ConfigNode } from "../../resources/mapping/config-node.ts";
import { newMapping } from "../../resources/mapping/mapping.ts";
import { type NativeReading, locate, nativeSubtree } from "../../resources/mapping/native-subtrees.ts";
import type { DeviceConfig } from "../../resources/read-resources.ts";
import { escapedSpec } from "../discovery/resource-candidates.ts";

const exclusiveDocument = z.object({ exclusive: z.literal(true), spec: nativeKind.schema });

/** None for a document that is not exclusive: the other nodes in its subtrees are not its own. */
export function presentNativeSpecs(
  text: string,
  config: DeviceConfig,
  isSecret: NativeReading["isSecret"],
): readonly unknown[] {
  const document = exclusiveDocument.safeParse(parse(text));
  if (!document.success) return [];
  const root = new ConfigNode(newMapping(config, true));
  const reading = { schema: config.schema, isSecret, isOmitted: () => false };
  const subtrees = document.data.spec.subtrees.map((written) => {
    const { node } = locate(root, written.path, "");
    const value = node && nativeSubtree(node, reading)?.value;
    return value === undefined ? written : { path: written.path, value: escapedSpec(value) };
  });
  return [{ subtrees }];
}
