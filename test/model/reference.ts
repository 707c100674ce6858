/** The reference model of desired state: what each request makes of it, as the manual says. It imports nothing of the product. */
import { isOrder, unlisted, withNode } from "./ordered-list.ts";
import { type Place, type Table, deviceOf, differing, nodeOf, same, taking } from "./tables.ts";

/** This device is managed over its command line. */
export const CLI = "cli";
export const DEVICES = [CLI, "core", "e1", "e2"];
/** This service is a Native resource that states the whole ordered list. */
export const NATIVE = "s6";
/** NetBox has this device and its variable. It is also the one that gets decommissioned. */
export const SYNCED = "e2";
export const VLANS = ["100", "101", "102", "103"];

export interface Instance {
  readonly name: string;
  readonly targets: readonly string[];
  /** By leaf: `a`, `b` or `c`. The Native resource has the nodes of the ordered list instead. */
  readonly values: Table<string>;
  /** Takes a VLAN from the pool. */
  readonly pooled?: true | undefined;
  /** A nested definition sets leaf `n`. */
  readonly nested?: true | undefined;
  /** Sets leaf `v` to a variable of the device. */
  readonly variable?: true | undefined;
  readonly team?: string | undefined;
  readonly onRemove?: "keep" | "restore" | undefined;
  /** These two are not stored. */
  readonly renamedFrom?: string | undefined;
  readonly adopt?: boolean | undefined;
}

export interface Service {
  readonly instance: Instance;
  readonly origin: string | undefined;
  readonly vlan: string | undefined;
  readonly output: Table<string>;
}

export interface Desired {
  readonly nodes: Table<string>;
  readonly services: Table<Service>;
  /** By `SERVICE PLACE`. `kept`: another owner left with `keep`, so the node outlives this one too. `earlier`: its value before any service. */
  readonly kept: Table<true>;
  readonly earlier: Table<string>;
  /** `nested`: the value in the nested definition. `limit`: a compliance rule's maximum for leaf `a`. */
  readonly documents: Table<string>;
}

export interface Put {
  readonly instances: readonly Instance[];
  readonly documents?: Table<string>;
  /** Put whole, with `--prune`. */
  readonly directory?: string | undefined;
  readonly commit?: number | undefined;
  /** The services that it neither puts nor prunes, and those among them that belong to held commits. */
  readonly outside?: readonly string[];
  readonly left?: readonly string[];
  readonly repair?: boolean | readonly string[] | undefined;
}

export function ownInstances({ instances, outside = [] }: Put): readonly Instance[] {
  return instances.filter(({ name }) => !outside.includes(name));
}

export interface Inputs {
  readonly variables: Table<string>;
  /** The service for which a VLAN is reserved. */
  readonly reserved: Table<string>;
  readonly paused: ReadonlySet<string>;
  readonly down: ReadonlySet<string>;
  /** The services whose last put or removal was reverted or rolled back, as that put left them. */
  readonly undone: ReadonlyMap<string, Service | undefined>;
}

export interface Change {
  readonly next: Desired;
  /** Why the request must be refused, and why it may be. */
  readonly refusal?: string | undefined;
  readonly doubt?: string | undefined;
  /** Nodes that a document asks for anew, even if desired state has them. */
  readonly claimed?: readonly Place[];
  /** Nodes for which a repair was requested. */
  readonly repairs?: readonly Place[];
  /** Nodes that the device must have already. */
  readonly adopted?: readonly Place[];
  /** The services whose file does not replace a newer put or removal. */
  readonly newer?: readonly string[];
  /** The typed lines that match no line, and so need a warning. */
  readonly missed?: readonly string[];
  /** Desired state after the renames alone, for which no device is read. */
  readonly renamed?: Desired;
}

/** `now` with the change from `before` to `after`. */
export function patched(now: Desired, before: Desired, after: Desired): Desired {
  const patch = <T>(pick: (desired: Desired) => Table<T>): Table<T> =>
    taking(pick(now), pick(after), differing(pick(before), pick(after)));
  return {
    nodes: patch(({ nodes }) => nodes),
    services: patch(({ services }) => services),
    kept: patch(({ kept }) => kept),
    earlier: patch(({ earlier }) => earlier),
    documents: patch(({ documents }) => documents),
  };
}

export function owners({ services }: Desired, place: Place): string[] {
  return Object.keys(services)
    .filter((name) => place in services[name]!.output)
    .sort();
}

/** The nodes that make a service inconsistent. The list is exclusive, so a foreign entry overrides its order. */
export function overrides({ services, nodes }: Desired, name: string): Place[] {
  const { output } = services[name]!;
  return Object.keys(output)
    .filter((place) => nodes[place] !== output[place])
    .sort();
}

/** The nodes whose value or owners differ, or what an owner requires of them. */
export function touched(before: Desired, after: Desired): Place[] {
  const outputs = Object.keys({ ...before.services, ...after.services }).flatMap((name) =>
    differing(before.services[name]?.output ?? {}, after.services[name]?.output ?? {}),
  );
  return [...new Set([...differing(before.nodes, after.nodes), ...outputs])];
}

function outputOf(
  instance: Instance,
  vlan: string | undefined,
  documents: Table<string>,
  { variables }: Inputs,
): Table<string> {
  const nodesOn = (device: string): Table<string> => ({
    ...instance.values,
    ...(vlan !== undefined && { [`vlan=${vlan}`]: vlan }),
    ...(instance.nested === true && { n: documents["nested"]! }),
    ...(instance.variable === true && { v: variables[device]! }),
  });
  return Object.fromEntries(
    instance.targets.flatMap((device) =>
      Object.entries(nodesOn(device)).map(([node, value]) => [`${device} ${node}`, value]),
    ),
  );
}

/** Decides the fate of the nodes that an owner leaves between `before` and `after`. `keeping` is removed with `--keep`. */
function released(before: Desired, after: Desired, keeping?: string): Desired {
  let { nodes, kept, earlier } = after;
  for (const place of touched(before, after)) {
    const [former, staying] = [owners(before, place), owners(after, place)];
    const leaving = former.filter((name) => !staying.includes(name));
    const key = (name: string): string => `${name} ${place}`;
    const intent = (name: string): string | undefined =>
      name === keeping ? "keep" : (after.services[name] ?? before.services[name]!).instance.onRemove;
    const leavesDevice = (name: string): boolean =>
      after.services[name]?.instance.targets.includes(deviceOf(place)) !== true;
    const isKept = leaving.some((name) => key(name) in before.kept || (intent(name) === "keep" && leavesDevice(name)));
    const first =
      former.length === 0 ? before.nodes[place] : former.map((name) => before.earlier[key(name)]).find(Boolean);
    const restoring = leaving.filter((name) => intent(name) === "restore");
    const required = staying.map((name) => after.services[name]!.output[place]);
    const value = nodes[place];
    if (restoring.some((name) => before.services[name]!.output[place] === value) && !required.includes(value))
      nodes = taking(nodes, { [place]: required[0] ?? first ?? value });
    const deleting = leaving.filter(
      (name) => intent(name) !== undefined || !leavesDevice(name) || before.services[name]!.output[place] !== first,
    );
    if (deleting.length > 0 && staying.length === 0 && !isKept && (restoring.length === 0 || first === undefined))
      nodes = taking(nodes, {}, [place]);
    [kept, earlier] = [taking(kept, {}, leaving.map(key)), taking(earlier, {}, leaving.map(key))];
    for (const name of staying) {
      if (isKept && place in nodes) kept = { ...kept, [key(name)]: true };
      earlier = taking(earlier, { [key(name)]: first });
    }
  }
  return { ...after, nodes, kept, earlier };
}

export function remove(before: Desired, name: string, keep: boolean): Change {
  if (!(name in before.services)) return { next: before, refusal: "no such service" };
  return {
    next: released(before, { ...before, services: taking(before.services, {}, [name]) }, keep ? name : undefined),
  };
}

function withName(desired: Desired, old: string, name: string): Desired {
  const rekeyed = <T>(table: Table<T>): Table<T> =>
    Object.fromEntries(Object.entries(table).map(([key, value]) => [key.replace(old, name), value]));
  const service = desired.services[old]!;
  const services = rekeyed({ ...desired.services, [old]: { ...service, instance: { ...service.instance, name } } });
  return { ...desired, services, kept: rekeyed(desired.kept), earlier: rekeyed(desired.earlier) };
}

/** Renames first, then leaves out what a revert has undone, then puts the rest. */
export function put(stored: Desired, request: Put, inputs: Inputs): Change {
  const { directory, repair = true } = request;
  const asksRepair = (name: string): boolean => repair === true || (repair !== false && repair.includes(name));
  const isRepaired = (name: string): boolean => asksRepair(name) && !inputs.paused.has(name);
  const stays = (name: string): boolean => inputs.undone.has(name) && !isRepaired(name);
  const documents = { ...stored.documents, ...request.documents };
  const taken = new Set(Object.values(stored.services).map(({ vlan }) => vlan));
  const submitted: Record<string, Service> = {};
  const spared: string[] = [];
  let renamed = stored;
  for (const { renamedFrom: old = "", adopt: _, ...instance } of request.instances.toSorted((a, b) =>
    a.name.localeCompare(b.name),
  )) {
    const { name } = instance;
    const last = inputs.undone.get(name);
    if (old in stored.services && (name in stored.services || inputs.paused.has(old)))
      return { next: stored, refusal: "it cannot be renamed" };
    // Settings alone do not bring back a removed service.
    const isRemoved = !(name in stored.services || old in stored.services);
    const ignored = isRemoved ? { team: undefined, onRemove: undefined } : {};
    // A revert also restores the origin. The file's new one is stored, or its former directory would prune the service.
    const isMoved = directory !== undefined && name in stored.services && stored.services[name]!.origin !== directory;
    if (
      stays(name) &&
      !isMoved &&
      last !== undefined &&
      !same({ ...last, origin: undefined }, { ...stored.services[name], origin: undefined }) &&
      same({ ...last.instance, ...ignored }, { ...instance, ...ignored }) &&
      same(last.output, outputOf(instance, last.vlan, documents, inputs))
    ) {
      spared.push(name, old);
      continue;
    }
    if (old in stored.services) renamed = withName(renamed, old, name);
    const present = renamed.services[name];
    const free = VLANS.filter((each) => !taken.has(each) && (inputs.reserved[each] ?? name) === name);
    const reserved = free.find((each) => inputs.reserved[each] === name);
    const vlan = instance.pooled === true ? (present?.vlan ?? reserved ?? free[0]) : undefined;
    if (instance.pooled === true && vlan === undefined) return { next: stored, refusal: "the pool is exhausted" };
    taken.add(vlan);
    const isFrozen = inputs.paused.has(name) && same(present?.instance, instance);
    const output = isFrozen ? present!.output : outputOf(instance, vlan, documents, inputs);
    submitted[name] = { instance, origin: directory ?? present?.origin, vlan, output };
  }
  const pruned = Object.keys(renamed.services).filter(
    (name) =>
      directory !== undefined &&
      renamed.services[name]!.origin === directory &&
      !spared.includes(name) &&
      request.outside?.includes(name) !== true &&
      !(stays(name) && !inputs.undone.get(name)),
  );
  const after = { ...renamed, documents, services: { ...taking(renamed.services, {}, pruned), ...submitted } };
  const change = written(renamed, after, Object.keys(submitted), isRepaired, inputs);
  const unrepaired = Object.keys(submitted).filter((name) => !asksRepair(name));
  const adopted = request.instances.flatMap(({ name, adopt }) =>
    adopt === true && !(name in renamed.services) ? Object.keys(submitted[name]?.output ?? {}) : [],
  );
  const isAdoptable = adopted.every((place) => stored.nodes[place] === change.next.nodes[place]);
  const isOverriding = differing(stored.nodes, change.next.nodes).some((place) =>
    spared.some((name) => place in stored.nodes && stored.services[name]?.output[place] === stored.nodes[place]),
  );
  return {
    ...change,
    ...takeover(renamed, change, Object.keys(submitted), unrepaired),
    renamed,
    adopted,
    ...(isOverriding && { refusal: "it would override a submitted service that stays reverted" }),
    ...(!isAdoptable && { refusal: "the adoption would change a device" }),
  };
}

/** Only a repair may break a service that is not submitted. One that shared the value may be outdated, and then gives way. */
function takeover(
  before: Desired,
  { next, claimed = [] }: Change,
  submitted: readonly string[],
  unrepaired: readonly string[],
): Pick<Change, "refusal" | "doubt"> {
  const isBroken = (place: Place, name: string): boolean =>
    !submitted.includes(name) && next.services[name]!.output[place] === before.nodes[place];
  const taken = claimed.filter(
    (place) => next.nodes[place] !== before.nodes[place] && owners(next, place).some((name) => isBroken(place, name)),
  );
  const writers = (place: Place): string[] => owners(next, place).filter((name) => submitted.includes(name));
  const isUnasked = (name: string): boolean => unrepaired.includes(name);
  const isNewOwner = (place: Place, name: string): boolean => !owners(before, place).includes(name);
  const reason = "it would take another service's value";
  if (taken.some((place) => writers(place).every((name) => isUnasked(name) && isNewOwner(place, name))))
    return { refusal: reason };
  return taken.some((place) => writers(place).some(isUnasked)) ? { doubt: reason } : {};
}

/** Plan law 2: a node is written only if the service's own output for it changes, or on request. */
function written(
  before: Desired,
  after: Desired,
  names: readonly string[],
  isRepaired: (name: string) => boolean,
  inputs: Inputs,
): Change {
  const changedDevices = touched(before, after).map(deviceOf);
  const [claimed, repairs, nodes]: [Place[], Place[], Record<Place, string>] = [[], [], { ...before.nodes }];
  const wanted: (readonly [Place, string])[] = [];
  let doubt: string | undefined;
  for (const name of names) {
    const { output } = after.services[name]!;
    const [own = {}, undone = {}] = [
      before.services[name]?.output,
      name in before.services ? inputs.undone.get(name)?.output : {},
    ];
    if (inputs.undone.has(name) && Object.keys(own).some((place) => !(place in output)))
      doubt = "the file lacks what a revert restored";
    for (const [place, value] of Object.entries(output)) {
      const device = deviceOf(place);
      const isLeftOut = inputs.paused.has(device) || (inputs.down.has(device) && !changedDevices.includes(device));
      const isHandedOver =
        !(place in own) &&
        owners(before, place).some(
          (other) => before.services[other]!.output[place] === value && !owners(after, place).includes(other),
        );
      const isNew = own[place] !== value && !isHandedOver && (isRepaired(name) || undone[place] !== value);
      const isWritten = isNew || (isRepaired(name) && !isLeftOut);
      if (isWritten || before.nodes[place] === value) wanted.push([place, value]);
      if (owners(after, place).some((other) => names.includes(other) && after.services[other]!.output[place] !== value))
        doubt = "two documents disagree";
      if (!isWritten) continue;
      (isNew ? claimed : repairs).push(place);
      nodes[place] = value;
    }
  }
  const isRepairCutOff = names.some(
    (name) => isRepaired(name) && after.services[name]!.instance.targets.some((each) => inputs.down.has(each)),
  );
  if (isRepairCutOff && same(before, { ...after, nodes }))
    doubt = "only a repair was asked for, and its device is down";
  // Plan law 3.
  const refusal = wanted.some(([place, value]) => nodes[place] !== value) ? "two documents set one node" : undefined;
  // The list is exclusive, so writing its order deletes the other entries.
  const listed = [...claimed, ...repairs].filter(isOrder).map(deviceOf);
  const foreign = unlisted(nodes).filter((place) => listed.includes(deviceOf(place)));
  return { next: released(before, { ...after, nodes: taking(nodes, {}, foreign) }), claimed, repairs, refusal, doubt };
}

/** Decommissioning: the services lose the device, and one without another target ends. */
export function withoutDevice(desired: Desired, device: string): Desired {
  const elsewhere = <T>(table: Table<T>): Table<T> =>
    Object.fromEntries(Object.entries(table).filter(([key]) => !key.includes(`${device} `)));
  const services = Object.entries(desired.services).flatMap(([name, service]) => {
    const targets = service.instance.targets.filter((each) => each !== device);
    return targets.length === 0
      ? []
      : [[name, { ...service, instance: { ...service.instance, targets }, output: elsewhere(service.output) }]];
  });
  const { nodes, kept, earlier } = desired;
  return {
    ...desired,
    nodes: elsewhere(nodes),
    services: Object.fromEntries(services),
    kept: elsewhere(kept),
    earlier: elsewhere(earlier),
  };
}

export function edit(before: Desired, place: Place, value: string | undefined): Change {
  const refusal = value === undefined && !(place in before.nodes) ? "no such node" : undefined;
  return { next: { ...before, nodes: withNode(before.nodes, place, value) }, repairs: [place], refusal };
}

/** Undoes the change from `before` to `after`, unless that would overwrite a later one. */
export function revert(now: Desired, before: Desired, after: Desired): Change {
  const isOverwritten = <T>(pick: (desired: Desired) => Table<T>): boolean =>
    differing(pick(before), pick(after)).some(
      (key) => !same(pick(now)[key], pick(after)[key]) && !same(pick(now)[key], pick(before)[key]),
    );
  const isLater = isOverwritten(({ nodes }) => nodes) || isOverwritten(({ services }) => services);
  // A service that has returned since keeps what its nodes were before that return.
  const returned = differing(before.services, after.services).filter(
    (name) => !same(now.services[name], after.services[name]),
  );
  const next = patched(now, after, before);
  const asNow = <T>(table: Table<T>, present: Table<T>): Table<T> =>
    taking(
      table,
      present,
      differing(table, present).filter((key) => returned.some((name) => key.startsWith(name))),
    );
  return {
    next: { ...next, kept: asNow(next.kept, now.kept), earlier: asNow(next.earlier, now.earlier) },
    refusal: isLater ? "a later change would be overwritten" : undefined,
  };
}

/** Plan law 6: a revert or rollback that only gives a service its earlier name needs no device. */
export function withRenames(now: Desired, change: Change, { paused }: Inputs): Change {
  const { services } = change.next;
  let [renamed, { doubt }] = [now, change];
  for (const [name, { output }] of Object.entries(services).filter(([each]) => !(each in now.services))) {
    const ending = Object.keys(renamed.services).filter((each) => !(each in services));
    if (ending.some((each) => paused.has(each))) doubt = "a paused service may be renamed";
    const old = ending.find((each) => same(renamed.services[each]!.output, output));
    if (old !== undefined) renamed = withName(renamed, old, name);
  }
  return { ...change, renamed, doubt };
}

/** Plan law 5: the pool's guard, which holds for every kind of change, when it is planned and when it is committed. */
export function poolViolation(before: Desired, after: Desired, reserved: Table<string>): string | undefined {
  const holders = Object.entries(after.services).filter(([, { vlan }]) => vlan !== undefined);
  if (new Set(holders.map(([, { vlan }]) => vlan)).size < holders.length) return "two services would hold one VLAN";
  const isTaken = holders.some(
    ([name, { vlan }]) => before.services[name]?.vlan !== vlan && (reserved[vlan!] ?? name) !== name,
  );
  return isTaken ? "the VLAN is reserved for another service" : undefined;
}

/** Plan law 5: the same for the compliance rule, which covers the YANG devices. */
export function complianceViolation(before: Desired, after: Desired): string | undefined {
  const isTooHigh = (place: Place): boolean =>
    deviceOf(place) !== CLI && nodeOf(place) === "a" && Number(after.nodes[place]) > Number(after.documents["limit"]);
  return differing(before.nodes, after.nodes).some(isTooHigh) ? "the change adds a violation of the rule" : undefined;
}
