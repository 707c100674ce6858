/** `tenure journal verify`: verifies the journal and its snapshot, and compares the graph with them. */
import { runMaintenance } from "./maintenance.ts";

await runMaintenance(
  async (store) => {
    // Opening the store has already verified the digest chain.
    const { torn } = store.opening;
    const { records, snapshot, findings } = await store.verify();
    const lines = [`records ${records.first} to ${records.last}: the digest chain is intact`];
    if (snapshot !== undefined) {
      lines.push(
        `records up to ${snapshot.record} were pruned at revision ${snapshot.revision}; their snapshot is verified`,
      );
    }
    if (torn !== undefined)
      lines.push(`removed an incomplete last record of ${torn.bytes} bytes, which was never acknowledged`);
    lines.push(...findings.map((finding) => `${finding.code} ${finding.place}`));
    return {
      value: { records, snapshot, torn, findings },
      text: lines.join("\n"),
      verdict: findings.length === 0 ? "sound" : "unsound",
    };
  },
  { keepsFormat: true },
);
