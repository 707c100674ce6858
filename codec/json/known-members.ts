/** What the JSON reader remembers during one read. The entries of a list repeat their member names and most of their values. */
import type { DataSchemaNode } from "../../model/schema.ts";
import type { LeafNode } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import type { JsonCursor, ScalarKey } from "./json-cursor.ts";

/** A leaf whose new values outnumber its repeats by this many is a name or an address; lookups would only cost time. */
const MAX_NEW_VALUES = 1024;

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

  add(name: string, schema: DataSchemaNode, isSecret = false): KnownMember {
    this.#last = new KnownMember(name, schema, isSecret);
    this.#byName.set(name, this.#last);
    return this.#last;
  }
}

export interface KnownValue {
  readonly mark: number;
  readonly value: Value;
  /** Shared by all entries that have this value: a smaller tree is much less work for the garbage collector. */
  leaf: LeafNode | undefined;
}

export class KnownMember {
  readonly name: string;
  readonly schema: DataSchemaNode;
  readonly isSecret: boolean;
  next: KnownMember | undefined;
  #below: KnownMembers | undefined;
  #values: Map<ScalarKey, KnownValue> | undefined;
  #credit = MAX_NEW_VALUES;
  /** Of the value that `recall` last missed. */
  #key: ScalarKey | undefined;

  constructor(name: string, schema: DataSchemaNode, isSecret: boolean) {
    this.name = name;
    this.schema = schema;
    this.isSecret = isSecret;
  }

  get below(): KnownMembers {
    return (this.#below ??= new KnownMembers());
  }

  /** Consumes the next value if it is known. */
  recall(cursor: JsonCursor): KnownValue | undefined {
    this.#key = this.#credit > 0 ? cursor.scalarKey() : undefined;
    const known = this.#key === undefined ? undefined : this.#values?.get(this.#key);
    if (known === undefined || !cursor.skipRepeat(known.mark)) return undefined;
    this.#credit += 1;
    return known;
  }

  /** Stores the value that `recall` last missed. */
  remember(known: KnownValue): void {
    if (this.#key === undefined) return;
    this.#credit -= 1;
    this.#values =
      this.#credit > 0 ? (this.#values ?? new Map<ScalarKey, KnownValue>()).set(this.#key, known) : undefined;
  }
}
