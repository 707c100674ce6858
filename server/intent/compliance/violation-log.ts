/** Writes an audit entry, and so a webhook event, once for each new violation. */
import { join } from "node:path";
import type { AuditEvent } from "../../../contract/api/identity/views.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { type FoldedLog, openFoldedLog } from "../../../graph/disk/folded-log.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { type FleetCheck, type RuleCheck, violationId } from "./check-fleet.ts";

/** A stored format. */
interface Announced {
  /** By rule name and device id: digests of the violations. Paths contain configuration values. */
  readonly known: Readonly<Record<string, readonly string[]>>;
  /** Entries that may not be in the audit log yet, and the id of its last entry before them. */
  readonly due: readonly AuditEvent[];
  readonly after: number;
}

const ACTION = "compliance.violation";
const MAX_DEVICES_TEXT = 500;

export class ViolationLog {
  readonly #store: GraphStore;
  /** An event has only the entries of `known` that changed. */
  readonly #log: FoldedLog<Announced, Announced>;

  private constructor(store: GraphStore, log: FoldedLog<Announced, Announced>) {
    this.#store = store;
    this.#log = log;
  }

  static async open(store: GraphStore): Promise<ViolationLog> {
    const log = await openFoldedLog<Announced, Announced>({
      path: join(store.paths.access, "compliance.jsonl"),
      name: "compliance log",
      files: store.claim.files,
      empty: { known: {}, due: [], after: 0 },
      apply: (before, change) => ({
        ...change,
        known: Object.fromEntries(
          Object.entries({ ...before.known, ...change.known }).filter(([, keys]) => keys.length > 0),
        ),
      }),
      lazy: true,
    });
    return new ViolationLog(store, log);
  }

  /** `check` covers every rule and device. Calls must not overlap. */
  async announce(check: FleetCheck): Promise<void> {
    await this.#writeDue();
    const { known } = this.#log.table;
    const now = new Map<string, readonly string[]>(Object.keys(known).map((key) => [key, []]));
    const due = check.rules.flatMap((each) => {
      const added = new Map<string, number>();
      for (const { id, device, isComplete, violations } of each.results) {
        const key = `${each.rule.name} ${id}`;
        const earlier = new Set(known[key]);
        const found = violations
          .filter(({ waiver }) => waiver === undefined)
          .map((one) => digestOf(violationId(id, one)).slice(0, 16));
        const count = found.filter((digest) => !earlier.has(digest)).length;
        if (count > 0) added.set(device, count);
        // A violation that cannot be evaluated is not known to be corrected.
        now.set(key, [...new Set(isComplete ? found : [...found, ...earlier])].sort());
      }
      return added.size === 0 ? [] : [auditEvent(each, added, check.revision)];
    });
    const changed = [...now].filter(([key, digests]) => digests.join() !== (known[key] ?? []).join());
    if (changed.length === 0) return;
    const after = await this.#store.audit.catchUp();
    await this.#log.record(() => ({ known: Object.fromEntries(changed), due, after }));
    await this.#writeDue();
  }

  close(): Promise<void> {
    return this.#log.close();
  }

  async #writeDue(): Promise<void> {
    const { due, after } = this.#log.table;
    if (due.length === 0) return;
    const { audit } = this.#store;
    const written = new Set<string | undefined>();
    for await (const { id, action, subject } of audit.before()) {
      if (id <= after) break;
      if (action === ACTION) written.add(subject);
    }
    for (const event of due) if (!written.has(event.subject)) await audit.record(event);
    await this.#log.record(() => ({ known: {}, due: [], after }));
  }
}

function auditEvent({ rule }: RuleCheck, added: ReadonlyMap<string, number>, revision: number): AuditEvent {
  const count = [...added.values()].reduce((sum, each) => sum + each, 0);
  const names = deviceRanges([...added.keys()]);
  const devices = names.length > MAX_DEVICES_TEXT ? counted(added.size, "device") : names;
  return {
    action: ACTION,
    result: "ok",
    subject: rule.name,
    detail: `${counted(count, "new violation")} on ${devices} at revision ${String(revision)}`,
    violations: { severity: rule.severity, count, devices, revision },
  };
}
