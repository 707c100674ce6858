/** What `admin check` and a prune need of running history. Both read every file. */
import { digestOf } from "../canonical-json.ts";
import type { CheckFinding } from "../check/finding.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import type { SealedDocuments } from "../documents/sealed-documents.ts";
import { findDigests } from "../history/find-digests.ts";
import { StoreError, isLostDocument } from "../store-error.ts";
import type { Entry } from "./segment.ts";
import { applyDelta } from "./text-delta.ts";
import type { VersionStore } from "./version-store.ts";
import { errorMessage } from "../../runtime/error-message.ts";

interface Stores {
  readonly documents: DocumentStore;
  readonly sealedDocuments: SealedDocuments;
}

/** The documents and ciphertexts that versions need. Error: `document-damaged`, since a damaged file hides some. */
export async function* neededByVersions(versions: VersionStore): AsyncGenerator<string> {
  for (const device of await versions.devices()) {
    for (const { content, ...entry } of await versions.entries(device)) {
      if (entry.delta === undefined) yield content;
      yield* findDigests(JSON.stringify(entry));
    }
  }
}

/** At most one finding for each device. */
export async function checkVersions(versions: VersionStore, stores: Stores): Promise<readonly CheckFinding[]> {
  const findings: CheckFinding[] = [];
  const intact = new Set<string>();
  for (const device of await versions.devices()) {
    try {
      await checkEntries(await versions.entries(device), stores, intact);
    } catch (error) {
      if (!isLostDocument(error)) throw error;
      findings.push({ code: "version-damaged", place: `running history of device ${device}: ${errorMessage(error)}` });
    }
  }
  return findings;
}

async function checkEntries(entries: readonly Entry[], stores: Stores, intact: Set<string>): Promise<void> {
  const { documents, sealedDocuments } = stores;
  let text = "";
  for (const { version, content, delta, moduleSet, scopeReport, deactivated, unmanaged = [] } of entries) {
    text = delta === undefined ? await documents.getText(content) : applyDelta(text, delta);
    if (digestOf(text) !== content) throw new StoreError("document-damaged", `version ${String(version)} is corrupt`);
    for (const digest of [moduleSet, scopeReport, deactivated]) {
      if (digest === undefined || intact.has(digest)) continue;
      await documents.get(digest);
      intact.add(digest);
    }
    for (const part of unmanaged) await sealedDocuments.get(part);
  }
}
