/** What the JSON reader remembers during one read. The entries of a list repeat their member names and most of their values. */
import type { DataSchemaNode } from "../../model/schema.ts";
import type { Value } from "../../model/value.ts";
import type { JsonValue } from "./json-value.ts";

/** A leaf with more distinct values is a name or an address, and looking it up would only cost time. */
const MAX_VALUES = 4096;

/** The resolved names below one schema node. */
export class KnownMembers {
  readonly #byName = new Map<string, KnownMember>();
  #last: KnownMember | undefined;

  /** The name that followed last time. Comparing it is cheaper than scanning and hashing a name. */
  get likely(): string | undefined {
    return this.#last?.next?.name;
  }

  find(name: string): KnownMember | undefined {
    const last = this.#last;
    const member = last?.next?.name === name ? last.next : this.#byName.get(name);
    if (last !== undefined) last.next = member;
    return (this.#last = member);
  }

  add(name: string, schema: DataSchemaNode): KnownMember {
    this.#last = new KnownMember(name, schema);
    this.#byName.set(name, this.#last);
    return this.#last;
  }
}

export class KnownMember {
  readonly name: string;
  readonly schema: DataSchemaNode;
  next: KnownMember | undefined;
  #below: KnownMembers | undefined;
  /** Only values of this JSON type are remembered, since "1" and 1 differ in a union. */
  #kind: JsonValue["kind"] | undefined;
  #values: Map<string | boolean, Value> | undefined;

  constructor(name: string, schema: DataSchemaNode) {
    this.name = name;
    this.schema = schema;
  }

  get below(): KnownMembers {
    return (this.#below ??= new KnownMembers());
  }

  recall(json: JsonValue): Value | undefined {
    const key = json.kind === this.#kind ? keyOf(json) : undefined;
    return key === undefined ? undefined : this.#values?.get(key);
  }

  remember(json: JsonValue, value: Value): Value {
    if (this.#kind === undefined) {
      this.#kind = json.kind;
      this.#values = new Map();
    }
    const key = json.kind === this.#kind ? keyOf(json) : undefined;
    if (key !== undefined && this.#values?.set(key, value).size === MAX_VALUES) this.#values = undefined;
    return value;
  }
}

function keyOf(json: JsonValue): string | boolean | undefined {
  if (json.kind === "number") return json.text;
  return json.kind === "string" || json.kind === "boolean" ? json.value : undefined;
}
