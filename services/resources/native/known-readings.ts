/** Remembers `readAlone`, for a caller that maps the same settings of one device several times, as discovery does. */
import { getOrCreate } from "../../../model/grouped.ts";
import type { Found, Unread } from "../../../resources/family.ts";
import type { Location } from "../../../resources/mapping/location.ts";
import type { BridgeIds } from "../../../resources/mapping/mapping.ts";
import { resourceKey } from "../../../resources/read-resources.ts";
import { type ObjectOnDevice, type StatedNode, contentOf, contentText, readContent } from "./read-alone.ts";

/** Has no fields if the object is not found. Unlike a whole reading, it keeps no view in memory. */
export interface KnownReading {
  readonly spec?: unknown;
  readonly reason?: Unread["reason"] | undefined;
  readonly unreadFields?: Found["unreadFields"] | undefined;
  readonly nodes?: readonly Location[] | undefined;
}

export class KnownReadings {
  /** By the text of the bridge IDs, then by all else on which a reading depends. */
  readonly #readings = new Map<string, Map<string, KnownReading>>();
  readonly #bridgeTexts = new WeakMap<BridgeIds, string>();

  of(object: ObjectOnDevice, nodes: readonly StatedNode[]): KnownReading {
    const { kind, spec, family, providerConfig, config } = object;
    // The IDs differ between the rounds of a discovery, and only a family with `bridges` reads them.
    const bridgeIds = family.bridges === undefined ? undefined : config.bridgeIds;
    const content = contentOf(nodes, config);
    const key = JSON.stringify([kind, resourceKey(kind, spec), providerConfig]) + contentText(content);
    const readings = getOrCreate(this.#readings, this.#textOf(bridgeIds), () => new Map());
    return getOrCreate(readings, key, () => {
      const read = readContent({ ...object, config: { ...config, bridgeIds } }, content);
      const locations = read?.nodes?.map(({ path, text, schema }) => ({ path, text, schema }));
      return { spec: read?.spec, reason: read?.reason, unreadFields: read?.unreadFields, nodes: locations };
    });
  }

  #textOf(ids: BridgeIds | undefined): string {
    return ids === undefined ? "[]" : getOrCreate(this.#bridgeTexts, ids, () => JSON.stringify([...ids]));
  }
}
