/** Finds the services that already manage what a discovered document would. */
import { grouped } from "../../model/grouped.ts";
import { subtreeRoots } from "../../model/path.ts";
import { subjectKey } from "../../resources/read-resources.ts";
import type { DesiredDevice, ServiceLink } from "../desired-state.ts";
import type { ResourceSummary } from "../instance-details.ts";
import type { PutInstance } from "../ownership/propose.ts";
import { NATIVE } from "../../resources/kinds/native.ts";

/** An existing service on one device. */
export interface PresentService {
  readonly name: string;
  readonly resources: readonly ResourceSummary[];
  /** It is a resource document, so it has no rules. */
  readonly isResource: boolean;
}

export class Owners {
  readonly #device: string;
  readonly #byResource: ReadonlyMap<string, readonly { readonly service: string }[]>;
  readonly #byPath: ReadonlyMap<string, readonly ServiceLink[]>;
  readonly #resourceDocuments: ReadonlySet<string>;

  constructor({ device, links }: DesiredDevice, services: readonly PresentService[]) {
    this.#device = device;
    const resources = services.flatMap(({ name, resources: all }) => all.map((each) => ({ ...each, service: name })));
    this.#byResource = grouped(resources, keyOf);
    this.#byPath = grouped(
      links.filter(({ relation, absent }) => relation === "owns" && absent !== true),
      ({ path }) => path,
    );
    this.#resourceDocuments = new Set(
      services.flatMap(({ name, isResource, resources: [first] }) =>
        isResource && first?.kind !== NATIVE ? name : [],
      ),
    );
  }

  /**
   * The services that have one of its resources, or own one of its nodes within `subtrees`. Resources of different kinds
   * share nodes, such as a LAG and its Interface, so between two resource documents only the first test counts,
   * unless the other created the object, as BGP does its accept-all policy.
   */
  of(put: PutInstance, subtrees: readonly string[], isResource: boolean): readonly string[] {
    const roots = new Set(subtrees);
    const resources = (put.details?.resources ?? []).flatMap((each) => each.resources);
    const links = (put.yields.get(this.#device) ?? [])
      .filter(({ relation, implied }) => relation === "owns" && implied !== true)
      .flatMap(({ text }) => this.#byPath.get(text) ?? [])
      .filter(({ service }) => !(isResource && this.#resourceDocuments.has(service)))
      .filter(({ path }) => subtreeRoots(path).some((root) => roots.has(root)));
    const same = resources.flatMap((each) => this.#byResource.get(keyOf(each)) ?? []);
    const [entry = ""] = isResource ? subtrees : [];
    const creators = (this.#byPath.get(entry) ?? []).filter(({ existedBefore, kept }) => !existedBefore && !kept);
    return [...new Set([...same, ...links, ...creators].map(({ service }) => service))].sort();
  }
}

function keyOf(summary: ResourceSummary): string {
  return `${summary.kind} ${subjectKey(summary.kind, summary)}`;
}
