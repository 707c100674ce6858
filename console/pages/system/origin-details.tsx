import type { ReactNode } from "react";
import {
  NO_FORGE,
  changedServiceText,
  originStateText,
  pullCommand,
  putAdvice,
} from "../../../plan/text/origin-text.ts";
import type { OriginStatus } from "../../../contract/api/system/origins.ts";
import { shortCommit } from "../../../contract/commit.ts";
import { Commit } from "../../components/commit-link.tsx";
import { Facts } from "../../components/facts.tsx";
import { Badge, Lines } from "../../components/feedback.tsx";
import { Links, RevisionLink } from "../../components/links.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Sentence, Text, Time } from "../../components/text.tsx";

export function OriginDetails({ status }: { readonly status: OriginStatus }): ReactNode {
  const {
    origin,
    state,
    applied,
    lastPut,
    unapplied,
    changedServices,
    changedDefinitions,
    notPulled,
    branch,
    unknown,
  } = status;
  return (
    <details className="fold">
      <summary>
        Git: <Text>{origin}</Text> <Badge state={state} />{" "}
        {state !== "up-to-date" && state !== "unknown" && <span className="muted">{originStateText(status)}</span>}
      </summary>
      <Facts
        facts={{
          "Last applied": applied && (
            <>
              <Commit commit={applied.commit} /> <Text>{applied.commit.pullRequest?.title}</Text>
            </>
          ),
          "Last put": applied === undefined && lastPut !== undefined ? <RevisionLink revision={lastPut} /> : undefined,
          "Pulled, but not put": status.pulled && (
            <Text>{putAdvice(origin, { ...status.pulled, needsCommit: applied !== undefined })}</Text>
          ),
          "Not pulled":
            notPulled === undefined || status.pulled !== undefined ? undefined : (
              <>
                <Links to="devices" names={notPulled.devices} most={5} /> <Text>{`(${pullCommand(origin)})`}</Text>
              </>
            ),
          Branch:
            branch === undefined
              ? NO_FORGE
              : branch.head && (
                  <>
                    <Name>{branch.name}</Name> was at {shortCommit(branch.head)} on <Time at={branch.read} />
                  </>
                ),
          Unknown: unknown.length === 0 ? undefined : <Lines lines={unknown} />,
        }}
      />
      {unapplied.length > 0 && (
        <Table
          rows={unapplied}
          size={5}
          columns={{
            "Not applied": ({ commit }) => <Commit commit={commit} />,
            Title: ({ title }) => <Text>{title}</Text>,
            State: (row) => (
              <>
                <Badge state={row.state} />
                {row.devices && (
                  <>
                    {" "}
                    missing on <Links to="devices" names={row.devices} most={2} />
                  </>
                )}
              </>
            ),
            "Plan or job": ({ plan, job }) =>
              plan === undefined ? <Name>{job}</Name> : <Links to="plans" names={[plan]} />,
          }}
        />
      )}
      {changedServices.length > 0 && (
        <Table
          rows={changedServices}
          size={5}
          columns={{
            "Changed from elsewhere": ({ name, difference }) =>
              difference === "removed" ? <Name>{name}</Name> : <Links to="services" names={[name]} />,
            Difference: (row) => <Sentence>{changedServiceText(row)}</Sentence>,
          }}
        />
      )}
      {changedDefinitions.length > 0 && (
        <Table
          rows={changedDefinitions}
          size={5}
          columns={{
            "Changed definition": ({ name }) => <Name>{name}</Name>,
            Difference: (row) => <Sentence>{changedServiceText(row)}</Sentence>,
          }}
        />
      )}
    </details>
  );
}
