/**
 * A configuration recorded from a real device. Replies repeat the recorded XML and differ only where the datastore was
 * edited, so spellings, attributes, invalid values and unknown nodes reach the client without passing through our codec.
 */
import { type XmlElement, childElements } from "../../codec/xml/xml-element.ts";
import { type DataSchemaNode, type ParentSchemaNode, type Schema, isParentSchema } from "../../model/schema.ts";
import { type Children, type DataNode, type DataTree, childrenOf, hasChildren, nodeKey } from "../../model/tree.ts";
import { readAnydata, readLeafValue } from "../datastore/leaf-value.ts";
import { type ReportMode, reported } from "../datastore/with-defaults.ts";
import { type Dialect, schemaNodeOf } from "../protocols/netconf/dialect.ts";
import { treeXml } from "../report.ts";

interface Recorded {
  readonly element: XmlElement;
  readonly schema: DataSchemaNode | undefined;
  /** Undefined for a list key, and for an element that does not fit the schema. */
  readonly node: DataNode | undefined;
  readonly children: readonly Recorded[];
}

export class RecordedConfig {
  /** The part that fits the schema. */
  readonly tree: DataTree;
  readonly #schema: Schema;
  readonly #dialect: Dialect;
  readonly #roots: readonly Recorded[];

  constructor(schema: Schema, dialect: Dialect, config: readonly XmlElement[]) {
    this.#schema = schema;
    this.#dialect = dialect;
    this.#roots = config.map((element) => this.#read(element, undefined));
    this.tree = { schema, roots: nodesOf(this.#roots) };
  }

  /** The children of `<data>` for a tree that was edited from this one. */
  report(tree: DataTree, mode: ReportMode): readonly XmlElement[] {
    return this.#siblings(this.#roots, reported(tree, mode).roots, mode);
  }

  #read(element: XmlElement, parent: ParentSchemaNode | undefined): Recorded {
    const schema = schemaNodeOf(this.#schema, this.#dialect, parent, element);
    if (schema?.config !== true) return { element, schema, node: undefined, children: [] };
    const children = isParentSchema(schema) ? childElements(element).map((child) => this.#read(child, schema)) : [];
    return { element, schema, children, node: this.#node(element, schema, children) };
  }

  #node(element: XmlElement, schema: DataSchemaNode, children: readonly Recorded[]): DataNode | undefined {
    switch (schema.kind) {
      case "container":
        return { kind: "container", schema, children: nodesOf(children) };
      case "list": {
        const keys = schema.keys.flatMap((key) => {
          const found = children.find((child) => child.schema?.id === key.id);
          const read = found && readLeafValue(this.#schema, key.type, found.element);
          return read?.kind === "ok" ? [read.value] : [];
        });
        return keys.length < schema.keys.length
          ? undefined
          : { kind: "entry", schema, keys, children: nodesOf(children) };
      }
      case "leaf":
      case "leaf-list": {
        const read = readLeafValue(this.#schema, schema.type, element);
        if (read.kind === "error") return undefined;
        if (schema.kind === "leaf-list") return { kind: "leaf-list-entry", schema, value: read.value };
        return schema.isKey ? undefined : { kind: "leaf", schema, value: read.value, origin: "set" };
      }
      case "anydata":
      case "anyxml":
        return readAnydata(schema, element);
    }
  }

  #siblings(recorded: readonly Recorded[], current: Children, mode: ReportMode): readonly XmlElement[] {
    const byKey = new Map(
      recorded.flatMap((each) => (each.node === undefined ? [] : [[nodeKey(each.node), each] as const])),
    );
    // All instances of a schema node are written in their current order, at the position of the first recorded one.
    const unwritten = new Map<string, XmlElement[]>();
    for (const [key, node] of current) {
      const instances = unwritten.get(node.schema.id) ?? [];
      instances.push(...this.#write(node, byKey.get(key), mode));
      unwritten.set(node.schema.id, instances);
    }
    const written = recorded.flatMap((each) => {
      const id = each.schema?.id ?? "";
      const instances = unwritten.get(id) ?? [];
      unwritten.delete(id);
      return current.has(id) ? instances : [...this.#remainder(each, mode), ...instances];
    });
    return [...written, ...[...unwritten.values()].flat()];
  }

  /** What a recorded element contributes that the datastore does not hold. */
  #remainder({ element, node, children }: Recorded, mode: ReportMode): readonly XmlElement[] {
    if (node === undefined) return [element];
    if (node.kind !== "container" || node.schema.presence) return [];
    if (node.children.size === 0) return [element];
    const left = this.#siblings(children, new Map(), mode);
    return left.length === 0 ? [] : [{ ...element, children: left }];
  }

  #write(node: DataNode, recorded: Recorded | undefined, mode: ReportMode): readonly XmlElement[] {
    if (recorded?.node === node) return [recorded.element];
    if (recorded === undefined || !hasChildren(node))
      return treeXml({ schema: this.#schema, roots: childrenOf([node]) }, mode);
    return [{ ...recorded.element, children: this.#siblings(recorded.children, node.children, mode) }];
  }
}

function nodesOf(recorded: readonly Recorded[]): Children {
  return childrenOf(recorded.flatMap(({ node }) => node ?? []));
}
