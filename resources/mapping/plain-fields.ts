/** A two-way table for fields that are one leaf each. One row gives both `read` and `write`. */
import type { ConfigNode, EXISTING_SECRET } from "./config-node.ts";

export interface PlainField<Read, Written = Read> {
  readonly read: (node: ConfigNode) => Read | undefined;
  readonly write: (node: ConfigNode, value: Written, field: string) => void;
}

type Table = Readonly<Record<string, PlainField<unknown, never>>>;

export interface PlainFields<Rows extends Table> {
  read(node: ConfigNode): { [Field in keyof Rows]: ReturnType<Rows[Field]["read"]> };
  /** Leaves undefined fields alone. For an item of a list, errors are reported on `list`. */
  write(
    node: ConfigNode,
    spec: { readonly [Field in keyof Rows]?: Parameters<Rows[Field]["write"]>[1] | undefined },
    list?: string,
  ): void;
}

/** `rows` has the name of each field in the spec. Its paths are relative to the node that `read` and `write` get. */
export function plainFields<Rows extends Table>(rows: Rows): PlainFields<Rows> {
  const all = Object.entries(rows);
  return {
    read: (node) =>
      Object.fromEntries(all.map(([field, row]) => [field, row.read(node)])) as ReturnType<PlainFields<Rows>["read"]>,
    write(node, spec, list) {
      const values: Readonly<Record<string, unknown>> = spec;
      for (const [field, row] of all)
        if (values[field] !== undefined) row.write(node, values[field] as never, list ?? field);
    },
  };
}

function leaf<Read, Written extends Parameters<ConfigNode["set"]>[1]>(
  path: string,
  read: (node: ConfigNode) => Read | undefined,
): PlainField<Read, Written> {
  return {
    read,
    write(node, value, field) {
      node.set(path, value, field);
    },
  };
}

export function textLeaf(path: string): PlainField<string> {
  return leaf(path, (node) => node.value(path));
}

export function numberLeaf(path: string): PlainField<number> {
  return leaf(path, (node) => node.number(path));
}

/** Reads the modules' default if the leaf is not set. */
export function booleanLeaf(path: string): PlainField<boolean> {
  return leaf(path, (node) => {
    const text = node.effective(path);
    return text === undefined ? undefined : text === "true";
  });
}

export function secretLeaf(path: string): PlainField<typeof EXISTING_SECRET, { readonly secretRef: string }> {
  return leaf(path, (node) => node.secret(path));
}

/** An empty leaf or a presence container. `present` is the field's value if it exists. */
export function flagLeaf(path: string, present = true): PlainField<boolean> {
  return {
    read: (node) => node.exists(path) === present,
    write(node, value, field) {
      node.toggle(path, value === present, field);
    },
  };
}
