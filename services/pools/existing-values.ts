/**
 * Keeps new values away from the objects that the targets have.
 *
 * An address means the same wherever a device has it. A number does not, so the service's output shows what it names:
 * if 30 becomes the key of `vlans/vlan`, the pool skips the keys of that list. A service may also write 30 by
 * coincidence, as in `Ethernet30`. So a place counts only if the next value turns up there too.
 */
import { type Result, failure } from "../../model/diagnostic.ts";
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { isConfigured } from "../../model/item.ts";
import { ANY_MODULE, type PathPattern, keysOf } from "../../model/paths/path-pattern.ts";
import { segmentsOf } from "../../model/paths/path-text.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredState } from "../desired-state.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import type { PutInstance } from "../ownership/propose.ts";
import { type Allocator, type ExistingValues, type KnownPool, poolError } from "./allocator.ts";
import type { Holding } from "./holdings.ts";
import { type Use, type UsingDevice, ownerOf, spansOf, usesIn, valuesAt } from "./in-use.ts";
import { overlaps, spanOf } from "./span.ts";

export interface Allocated {
  readonly outputs: readonly PutInstance[];
  readonly allocator: Allocator | undefined;
}

/** A key or leaf, and the text around the number in it. */
interface Place {
  readonly names: readonly string[];
  readonly before: string;
  readonly after: string;
}

/** A new value that a target has. An address has no `place`. */
interface Clash {
  readonly taken: Holding;
  readonly pool: KnownPool;
  readonly place: Place | undefined;
  readonly use: Use;
  /** All uses of the pool's values at that place, on the service's targets. */
  readonly uses: readonly (readonly Use[])[];
}

const MAX_ROUNDS = 20;

/** Compiles again, with more values to skip, until no new value is one that a target has. */
export async function avoidingExisting<T extends Allocated>(
  devices: DesiredState["devices"],
  compile: (existing: ExistingValues) => Promise<Result<T>>,
): Promise<Result<T>> {
  const finder = new ClashFinder(devices);
  const certain: Clash[] = [];
  const coincidences = new Set<string>();
  let suspected: readonly Clash[] = [];
  for (let round = 1; ; round += 1) {
    const result = await compile(skipped(certain, suspected));
    if (result.kind === "error") return result;
    const wrong = suspected.filter((each) => !followsValue(each, result.value));
    for (const each of wrong) coincidences.add(clashId(each));
    certain.push(...suspected.filter((each) => !wrong.includes(each)));
    const clashes = finder.clashesIn(result.value).filter((each) => !coincidences.has(clashId(each)));
    if (clashes.length + wrong.length === 0) return result;
    if (round >= MAX_ROUNDS) return clashes.length === 0 ? result : failure(clashes.map(unavoidable));
    certain.push(...clashes.filter(({ place }) => place === undefined));
    suspected = clashes.filter(({ place }) => place !== undefined);
  }
}

function skipped(certain: readonly Clash[], suspected: readonly Clash[]): ExistingValues {
  const lists = new Map<string, Set<readonly Use[]>>();
  for (const { pool, uses } of [...certain, ...suspected.map((each) => ({ ...each, uses: [[each.use]] }))])
    for (const list of uses) getOrCreate(lists, pool.name, () => new Set()).add(list);
  return new Map([...lists].map(([pool, all]) => [pool, [...all].flat()]));
}

function clashId({ taken: { service, pool, key }, place }: Clash): string {
  return JSON.stringify([service, pool, key, place]);
}

/** The service writes its present value of the same key at the place of the clash. */
function followsValue({ taken, place }: Clash, { outputs }: Allocated): boolean {
  const output = outputs.find(({ name }) => name === taken.service);
  const present = output?.details?.allocations?.find(({ pool, key }) => pool === taken.pool && key === taken.key);
  return output !== undefined && present !== undefined && placesOf(output, present.value).has(JSON.stringify(place));
}

function unavoidable({ taken: { service, value }, pool, use }: Clash): ReturnType<typeof poolError> {
  const message = `service ${service} would get ${value} of pool ${pool.name}, which ${use.device} has at ${use.path}`;
  return poolError("pool-value", pool, message, `list ${value} under exclude`);
}

class ClashFinder {
  readonly #devices: DesiredState["devices"];
  /** By device, pool and place. */
  readonly #uses = new Map<string, readonly Use[]>();

  constructor(devices: DesiredState["devices"]) {
    this.#devices = devices;
  }

  clashesIn({ outputs, allocator }: Allocated): readonly Clash[] {
    const byService = grouped(allocator?.chosen ?? [], ({ service }) => service);
    return outputs.flatMap((output) =>
      (byService.get(output.name) ?? []).flatMap((taken) => {
        const pool = allocator?.pools.get(taken.pool);
        return pool === undefined || pool.allowExisting ? [] : this.#clashes(output, taken, pool);
      }),
    );
  }

  #clashes(output: PutInstance, taken: Holding, pool: KnownPool): readonly Clash[] {
    const span = spanOf(taken.value);
    if (span === undefined) return [];
    const targets = [...output.yields.keys()].flatMap((id) => this.#devices.get(id) ?? []);
    const places = span.space === "number" ? [...placesOf(output, taken.value).values()] : [undefined];
    return places.flatMap((place) => {
      const uses = targets.map((device) => this.#usesOn(device, pool, place));
      const use = uses.flat().find((each) => each.owner !== taken.service && overlaps(each.span, span));
      return use === undefined ? [] : { taken, pool, place, use, uses };
    });
  }

  #usesOn(device: UsingDevice, { name, extent }: KnownPool, place: Place | undefined): readonly Use[] {
    return getOrCreate(this.#uses, JSON.stringify([device.name, name, place]), () => {
      const found = place === undefined ? addressesOn(device) : numbersAt(device, place);
      // A route or filter for the whole pool is an aggregate, and uses none of its values.
      const isAggregate = ({ span, host }: FoundValue): boolean =>
        host === undefined && span.first < span.last && span.first <= extent.first && extent.last <= span.last;
      const uses = found
        .filter((each) => !isAggregate(each))
        .map((each) => ({ ...each, device: device.name, owner: ownerOf(device, each.path) }));
      return usesIn(extent, uses);
    });
  }
}

type FoundValue = Omit<Use, "device" | "owner">;

/** Only such a text is parsed, which spares most nodes of a device. */
const ADDRESS_LIKE = /^(?:\d+\.\d+\.\d+\.\d+|[\da-f]*:[\da-f]*:[\d:a-f.]*)(?:%[^/]*)?(?:\/\d+)?$/iu;

function addressesOn({ items }: UsingDevice): readonly FoundValue[] {
  return [...items.values()].flatMap(({ item }) => {
    if (!isConfigured(item)) return [];
    const value = itemValue(item);
    const keys = value === undefined ? keysOf(segmentsOf(item.path).at(-1)).map((key) => key.value) : [];
    const texts = value?.kind === "plain" ? [value.text] : keys;
    return texts.filter((text) => ADDRESS_LIKE.test(text)).flatMap((text) => spansOf(text, item, items));
  });
}

function numbersAt({ items }: UsingDevice, { names, before, after }: Place): readonly FoundValue[] {
  const pattern: PathPattern = names.map((name) => ({ kind: "node", module: ANY_MODULE, name }));
  return valuesAt(items, pattern).flatMap(({ text, item: { path } }) => {
    const fits = text.startsWith(before) && text.endsWith(after);
    const digits = fits ? text.slice(before.length, text.length - after.length) : "";
    const span = /^\d+$/u.test(digits) ? spanOf(digits) : undefined;
    return span === undefined ? [] : { span, path };
  });
}

/** By their JSON text, the keys and leafs in which the output has the number. */
function placesOf({ yields }: PutInstance, number: string): ReadonlyMap<string, Place> {
  const token = new RegExp(String.raw`(?<!\d)${number}(?!\d)`, "gu");
  const places = [...yields.values()]
    .flat()
    .flatMap((each) => textsOf(each, number))
    .flatMap(({ names, text }) =>
      [...text.matchAll(token)].map(({ index }) => ({
        names,
        before: text.slice(0, index),
        after: text.slice(index + number.length),
      })),
    );
  return new Map(places.map((place) => [JSON.stringify(place), place]));
}

/** A leaf-list only refers to objects, and may list all of them, as the VLANs of a trunk do. */
function textsOf(
  { text: path, value, schema, absent }: Yield,
  number: string,
): readonly { readonly names: readonly string[]; readonly text: string }[] {
  const own = schema.kind === "leaf" && value?.kind === "plain" ? value.text : "";
  if (absent === true || !(path.includes(number) || own.includes(number))) return [];
  const segments = segmentsOf(path);
  const names = segments.map(({ name }) => name);
  const keys = segments.flatMap((segment, index) =>
    keysOf(segment)
      .filter(({ name }) => name !== ".")
      .map((key) => ({ names: [...names.slice(0, index + 1), key.name], text: key.value })),
  );
  return [...keys, { names, text: own }];
}
