import type { ReactNode } from "react";
import type { HistoryLine } from "../../../contract/api/history/views.ts";
import { setterText } from "../../../services/ownership/setter-text.ts";
import { useRoute } from "../../api/queries.ts";
import { Loaded } from "../../components/feedback.tsx";
import { RevisionLink } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { Text, Time, itemLabel } from "../../components/text.tsx";
import { Commit } from "../../components/commit-link.tsx";
import { peopleText, shownReason } from "../../../contract/attribution.ts";

interface HistoryProps {
  readonly device: string;
  readonly path: string;
}

export function NodeHistory({ device, path }: HistoryProps): ReactNode {
  const enabled = path !== "";
  const query = useRoute("GET /v1/devices/:device/history", { params: { device }, query: { path } }, { enabled });
  return (
    <Card title="History">
      {enabled ? (
        <Loaded query={query}>
          {(lines) => (
            <>
              <p className="padded">
                <code>
                  <Text>{path}</Text>
                </code>
              </p>
              <ol className="events">
                {lines.toReversed().map((line, index) => (
                  <Version key={index} line={line} />
                ))}
              </ol>
            </>
          )}
        </Loaded>
      ) : (
        <p className="empty">Select a node to see its history.</p>
      )}
    </Card>
  );
}

function Version({ line }: { readonly line: HistoryLine }): ReactNode {
  if (line.kind === "pruned") return <li className="muted">History before revision {line.until} was pruned.</li>;
  const origin = [
    peopleText(line.actor, line) || [],
    shownReason(line.cause, line.why) ?? (line.setBy === undefined ? [] : setterText(line.setBy)),
  ].flat();
  return (
    <li>
      <strong>
        <Text>{line.kind === "deleted" ? "deleted" : itemLabel(line.item) || "created"}</Text>
      </strong>{" "}
      in <RevisionLink revision={line.from} />
      {line.cause && "commit" in line.cause && <Commit commit={line.cause.commit} />}
      <div className="muted">
        <Text>{origin.join("; ")}</Text> <Time at={line.time} />
      </div>
    </li>
  );
}
