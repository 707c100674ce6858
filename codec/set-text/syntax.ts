/** Which vendor's text a module set has, and the keyword of each node in it. */
import { getOrCreate } from "../../model/grouped.ts";
import {
  type ContainerSchema,
  type DataSchemaNode,
  type LeafSchema,
  type ParentSchemaNode,
  type Schema,
  ancestorsOf,
  childSchemas,
} from "../../model/schema.ts";
import { followerName, isJunosRoot, isOmitted, renamedKeyword } from "./junos-keywords.ts";

export type Vendor = "junos" | "srlinux";

/** The children of one parent that are configuration and not keys. */
export interface Keywords {
  readonly byWord: ReadonlyMap<string, DataSchemaNode>;
  /** In the order of the modules. The omitted child has none. */
  readonly wordOf: ReadonlyMap<DataSchemaNode, string | undefined>;
  /** Takes a word that is no keyword as its value or key. */
  readonly omitted: DataSchemaNode | undefined;
  /** The leaf whose value follows that of another. */
  readonly followers: ReadonlyMap<DataSchemaNode, LeafSchema>;
}

/** The tools modules repeat the top-level names for another datastore. */
const SRLINUX_MODULE = /^srl_nokia-(?!tools-)/u;

const syntaxes = new WeakMap<Schema, SetSyntax | undefined>();

/** Undefined unless the modules are those of Junos or SR Linux. */
export function setSyntaxOf(schema: Schema): SetSyntax | undefined {
  if (!syntaxes.has(schema)) syntaxes.set(schema, detected(schema));
  return syntaxes.get(schema);
}

function detected(schema: Schema): SetSyntax | undefined {
  const roots = [...schema.roots.values()];
  const top = roots.find(({ id }) => isJunosRoot(id));
  if (top?.kind === "container") return new SetSyntax(schema, "junos", top);
  return roots.some(({ module }) => SRLINUX_MODULE.test(module)) ? new SetSyntax(schema, "srlinux") : undefined;
}

export class SetSyntax {
  readonly schema: Schema;
  readonly vendor: Vendor;
  /** The container in which the statements of Junos begin. */
  readonly top: ContainerSchema | undefined;
  readonly #keywords = new Map<ParentSchemaNode | undefined, Keywords>();

  constructor(schema: Schema, vendor: Vendor, top?: ContainerSchema) {
    this.schema = schema;
    this.vendor = vendor;
    this.top = top;
  }

  keywordsIn(parent: ParentSchemaNode | undefined): Keywords {
    return getOrCreate(this.#keywords, parent, () => this.#index(parent));
  }

  /** For messages: the last keyword that the text has for the node, such as `route-filter` for one of its keys. */
  nameOf(node: DataSchemaNode): string {
    const word = this.keywordsIn(node.parent).wordOf.get(node);
    return word ?? (node.parent === undefined ? node.name : this.nameOf(node.parent));
  }

  /** A node whose name is taken, or a top-level node of another model, is written `module:name`. */
  #index(parent: ParentSchemaNode | undefined): Keywords {
    const children = [...childSchemas(this.schema, parent).values()].filter(
      (child) => child.config && !(child.kind === "leaf" && child.isKey),
    );
    const path = parent === undefined ? [] : [...ancestorsOf(parent), parent];
    const isJunos = this.top !== undefined && path[0] === this.top;
    const namesOf = ({ name }: DataSchemaNode): readonly string[] => [...path.slice(-2).map((each) => each.name), name];
    const siblings = children.map(({ name }) => name);
    const omitted = isJunos
      ? children.find((child) => takesWord(child) && isOmitted(namesOf(child), child.kind === "leaf", siblings))
      : this.top && children.find((child) => child === this.top);
    const byWord = new Map<string, DataSchemaNode>();
    const wordOf = new Map<DataSchemaNode, string | undefined>();
    const followers = new Map<DataSchemaNode, LeafSchema>();
    const renamed = new Map(isJunos ? children.map((child) => [child, renamedKeyword(namesOf(child))]) : []);
    const reserved = new Set(renamed.values());
    for (const child of children) {
      const isForeign = parent === undefined && !SRLINUX_MODULE.test(child.module);
      const isTaken = byWord.has(child.name) || reserved.has(child.name);
      const word = renamed.get(child) ?? (isForeign || isTaken ? child.id : child.name);
      wordOf.set(child, child === omitted ? undefined : word);
      if (child !== omitted) byWord.set(word, child);
      const next = isJunos ? followerName(namesOf(child)) : undefined;
      const follower = next === undefined ? undefined : children.find((each) => each.name === next);
      if (follower?.kind === "leaf") followers.set(child, follower);
    }
    return { byWord, wordOf, omitted, followers };
  }
}

function takesWord(node: DataSchemaNode): boolean {
  return node.kind === "list" || node.kind === "leaf-list" || (node.kind === "leaf" && node.type.kind !== "empty");
}
