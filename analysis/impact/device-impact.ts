/** The questions that an impact analysis asks of one device. */
import { isAtOrBelow, isWithin, parentPathText } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { displayValue } from "../../model/value.ts";
import { isLogical } from "../../resources/objects/logical-objects.ts";
import type { DesiredDevice, DesiredState, ServiceLink } from "../../services/desired-state.ts";
import { keepsExisting } from "../../services/instance-details.ts";
import { applyChanges, changesOn } from "../../services/ownership/apply-changes.ts";
import { Referrers } from "../../services/ownership/checks/referrers.ts";
import { requiresDefault } from "../../services/ownership/draft/default-in-effect.ts";
import { DeviceDraft } from "../../services/ownership/draft/device-draft.ts";
import { release } from "../../services/ownership/draft/release.ts";
import { restoreNodes } from "../../services/ownership/draft/restore-nodes.ts";
import type { Explanation } from "../../services/ownership/explanation.ts";
import { resourceHistory } from "../../services/resources/removal/leaving-objects.ts";
import type { DeviceAccess } from "../../services/resources/removal/management-access.ts";
import type { DeviceRemoval, ImpactStep } from "./impact-step.ts";
import { type BrokenReference, type ImpactModel, ShrinkingTree } from "./shrinking-tree.ts";

export interface ImpactDevice extends ImpactModel {
  readonly desired: DesiredDevice;
  readonly schema: Schema;
  /** Without them, no service has `onRemove: delete-object`. */
  readonly services?: DesiredState["services"];
  readonly access?: DeviceAccess;
}

interface ServiceNode {
  readonly service: string;
  readonly path: string;
}

/** A node that stays only because others need it. */
interface NeededNode extends ServiceNode {
  readonly dependants: readonly ServiceNode[];
  readonly referrers: readonly string[];
}

export interface Released {
  readonly deleted: readonly ServiceNode[];
  readonly kept: readonly ServiceNode[];
  readonly needed: readonly NeededNode[];
}

export class DeviceImpact {
  readonly name: string;
  readonly #model: ImpactModel;
  readonly #services: DesiredState["services"];
  readonly #access: DeviceAccess | undefined;
  readonly #base: DeviceDraft;
  readonly #referrers: Referrers;
  /** Without the services released so far. */
  #released: DeviceDraft | undefined;
  #tree: ShrinkingTree | undefined;

  constructor({ desired, schema, services = new Map(), access, ...model }: ImpactDevice) {
    this.#services = services;
    this.#access = access;
    this.name = desired.name;
    this.#model = model;
    this.#base = new DeviceDraft(desired, schema);
    this.#referrers = new Referrers(this.#base);
  }

  get notEvaluated(): readonly string[] {
    return [...(this.#tree?.notEvaluated ?? [])];
  }

  /** The links that need the node or a descendant, outermost first. A deleted leaf still has its default. */
  linksIn(path: string): readonly ServiceLink[] {
    return [...this.#base.linksAtOrBelow(path), ...this.#base.linksInEntries(path)].filter(
      (link) => link.path !== path || !requiresDefault(this.#base.schema, link),
    );
  }

  linksAt(path: string): readonly ServiceLink[] {
    return this.#base.linksAt(path).filter(({ absent }) => absent !== true);
  }

  /** Adds to the earlier losses. */
  lose(paths: readonly string[]): readonly BrokenReference[] {
    this.#tree ??= new ShrinkingTree(this.#base, this.#referrers, this.#model);
    return this.#tree.remove(paths);
  }

  /** Empty unless it is a CLI device. */
  linesOf({ path, target }: BrokenReference): Pick<ImpactStep, "line" | "targetLine"> {
    const line = this.#tree?.lineAt(path);
    return line === undefined ? {} : { line, targetLine: this.#tree?.lineAt(target) };
  }

  /**
   * The result of `service remove` if it deletes an object only when nothing needs it; otherwise undefined.
   * So `release` still tells what depends on the service.
   */
  objectRemoval(service: string): Pick<Released, "deleted" | "kept"> | undefined {
    const stored = this.#services.get(service);
    const resources = resourceHistory(this.#base.base.device, stored, undefined);
    if (!resources.deletesObjects && !(keepsExisting(stored?.details) && resources.before.some(isLogical)))
      return undefined;
    const draft = this.#base.fork();
    const links = draft.linksOf(service);
    const changes = changesOn(draft, [{ kind: "remove", name: service }], { services: this.#services }, undefined);
    const { explanations } = applyChanges(draft, changes, this.#services, this.#access);
    return {
      deleted: outermost(explanations.filter((each) => each.kind === "removed")),
      kept: outermost(links.filter(({ relation, path }) => relation === "owns" && draft.item(path) !== undefined)),
    };
  }

  /** Empty without `onRemove: restore`. */
  restoredValues(service: string): NonNullable<DeviceRemoval["restored"]> {
    if (this.#services.get(service)?.details?.inputs?.onRemove !== "restore") return [];
    const draft = this.#base.fork();
    const links = draft.linksOf(service);
    for (const link of links) draft.removeLink(link);
    const explanations: Explanation[] = [];
    restoreNodes(draft, links, explanations);
    return explanations.flatMap((each) =>
      each.kind === "set" && each.after ? { path: each.path, value: displayValue(each.after) } : [],
    );
  }

  /** Applies the rules of `service remove`, in addition to the earlier calls. */
  release(services: readonly string[]): Released {
    const draft = (this.#released ??= new DeviceDraft(this.#base.base, this.#base.schema));
    const links = services.flatMap((service) => draft.linksOf(service));
    for (const link of links) draft.removeLink(link);
    const explanations: Explanation[] = [];
    release(draft, links, explanations);
    const kept = explanations.filter((each) => each.kind === "kept").filter(({ path }) => draft.item(path));
    const own = new Set(links.filter(({ relation }) => relation === "owns").map(({ path }) => path));
    const permanent = new Set(links.filter((link) => link.onRemove === "keep" || link.kept).map(({ path }) => path));
    const needed = kept
      .filter(({ path, reason }) => !permanent.has(path) && reason !== "holds-unowned")
      .filter(({ keepers }) => keepers.every(({ relation }) => relation === "depends"))
      .map(({ service, path, keepers }) => ({
        service,
        path,
        dependants: keepers,
        referrers: this.#referrers
          .of(path)
          .filter((from) => draft.item(from) !== undefined && !isAtOrBelow(path, from))
          .filter((from) => !own.has(from) || draft.linksAt(from).length > 0),
      }));
    const deleted = explanations.filter((each) => each.kind === "removed");
    return { deleted: outermost(deleted), kept: outermost(kept), needed };
  }
}

function outermost(nodes: readonly ServiceNode[]): readonly ServiceNode[] {
  const paths = new Set(nodes.map(({ path }) => path));
  return nodes.filter(({ path }) => !isWithin(parentPathText(path), paths));
}
