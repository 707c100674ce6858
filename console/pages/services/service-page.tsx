import { Fragment, type ReactNode } from "react";
import { useParams } from "react-router";
import type { ServiceDetail, ServiceView } from "../../../contract/api/services/views.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import type { Inconsistency } from "../../../services/desired-state.ts";
import { entriesOf } from "../../../services/discovery/document-text.ts";
import { serviceStates } from "../../../services/service-states.ts";
import { useRoute } from "../../api/queries.ts";
import { Conditions, Facts } from "../../components/facts.tsx";
import { Badge, Lines, Loaded, Notice } from "../../components/feedback.tsx";
import { Links, RevisionLink } from "../../components/links.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { Text, valueLabel, Name, Sentence } from "../../components/text.tsx";
import { hideSecrets } from "../../../services/review/parameter-secrets.ts";
import { ServiceGraph } from "./service-graph.tsx";
import { remedyCommand } from "../../../services/inputs/outdated-reason.ts";
import { keepLines } from "../../../plan/text/override-text.ts";
import { overridesOf } from "../../../services/overrides/overrides.ts";
import { OverrideTable } from "./overrides.tsx";
import { Table } from "../../components/table.tsx";
import { ServiceActions } from "./service-actions.tsx";
import { definitionName, isBuiltInKind } from "../../../plan/review/services/document-label.ts";

export function ServicePage(): ReactNode {
  const { name = "" } = useParams();
  const query = useRoute("GET /v1/services/:service", { params: { service: name } });
  return <Loaded query={query}>{(service) => <Service key={service.name} service={service} />}</Loaded>;
}

export function ServiceStatus({ service }: { readonly service: ServiceView }): ReactNode {
  return serviceStates(service).map((state) => (
    <Fragment key={state}>
      <Badge state={state} />{" "}
    </Fragment>
  ));
}

export function Service({ service }: { readonly service: ServiceDetail }): ReactNode {
  const { name, status, definition, outdated = [], selectors = [], overrides } = service;
  const overridden = new Set(overrides && overridesOf(service));
  const unmet = status.kind === "consistent" ? [] : status.because.filter((each) => !overridden.has(each));
  const hasTemplate = !isBuiltInKind(definition.name);
  const form = useRoute("GET /v1/service-form", { query: { service: name } }, { enabled: hasTemplate });
  return (
    <>
      <PageHeader title={name} status={<ServiceStatus service={service} />}>
        <ServiceActions service={service} />
      </PageHeader>
      <Notice tone="warn" title="Unmet requirements" lines={unmet.slice(0, 20).map(requirementText)} />
      <Notice
        tone="warn"
        title="Outdated"
        lines={outdated.map((each) => `${each.message}. Run: ${remedyCommand(name, each)}`)}
      />
      {overrides !== undefined && (
        <Card title="Overridden nodes">
          <OverrideTable overrides={overrides} />
          <div className="padded">
            <Lines
              lines={[
                "The present values stay on the devices until somebody restores those of the service.",
                ...keepLines(service),
              ]}
            />
          </div>
        </Card>
      )}
      <div className="columns">
        <div className="stack">
          <Card title={hasTemplate ? "Parameters" : "Settings"}>
            {hasTemplate ? (
              <Loaded query={form}>
                {({ secretParameters }) => <Parameters service={service} secrets={secretParameters} />}
              </Loaded>
            ) : (
              <Parameters service={service} secrets={[]} />
            )}
          </Card>
          <Outputs service={service} />
        </div>
        <Card title="Details">
          <Facts
            facts={{
              Definition: hasTemplate ? (
                <>
                  <Links to="definitions" names={[definition.name]} /> <Text>{definition.version}</Text>
                </>
              ) : (
                definitionName(`${definition.name} ${definition.version}`)
              ),
              Team: service.team,
              Devices: <Links to="devices" names={service.targets} />,
              ...(selectors.length > 0 && { Selectors: <Lines lines={selectors} /> }),
              Origin: service.origin,
              File: service.file?.endsWith("/") === true ? undefined : service.file,
              Changed: <RevisionLink revision={service.revision} />,
            }}
          />
        </Card>
      </div>
      <ServiceGraph service={name} />
      <Conditions conditions={service.conditions} />
    </>
  );
}

function Outputs({ service: { allocations = [], objects = [] } }: { readonly service: ServiceDetail }): ReactNode {
  return (
    <>
      {allocations.length > 0 && (
        <Card title="Allocations">
          <Table
            rows={allocations}
            size={10}
            columns={{
              Value: ({ value }) => <Name>{value}</Name>,
              Pool: ({ pool }) => <Links to="pools" names={[pool]} />,
              Key: ({ key }) => <Text>{key}</Text>,
            }}
          />
        </Card>
      )}
      {objects.length > 0 && (
        <Card title="Objects">
          <Table
            rows={objects}
            size={10}
            columns={{
              Object: ({ object }) => <Sentence>{object}</Sentence>,
              Devices: ({ devices }) => <Links to="devices" names={devices} most={2} />,
            }}
          />
        </Card>
      )}
    </>
  );
}

function Parameters(props: { readonly service: ServiceDetail; readonly secrets: readonly string[] }): ReactNode {
  const { parameters } = hideSecrets(props.service.parameters ?? {}, props.secrets);
  const facts = entriesOf(parameters).map(([key, value]) => [key, parameterValue(value)] as const);
  return facts.length === 0 ? <p className="empty">None.</p> : <Facts facts={Object.fromEntries(facts)} />;
}

/** A list of maps gets a line for each entry. */
function parameterValue(value: unknown): ReactNode {
  const isTable = Array.isArray(value) && value.some((each) => typeof each === "object");
  return isTable ? <Lines lines={value.map((each) => valueText(each))} /> : valueText(value);
}

/** JSON with spaces, at which a long list can wrap. */
function valueText(value: unknown): string {
  return JSON.stringify(value, undefined, 1)
    .replaceAll(/(?<=[[{])\n *|\n *(?=[\]}])/gu, "")
    .replaceAll(/\n */gu, " ");
}

function requirementText({ device, path, reason, required, found, when, exclusive }: Inconsistency): string {
  const values = [
    ...(exclusive ? ["a foreign entry of an exclusive list"] : []),
    ...(required === undefined ? [] : [`required ${valueLabel(required)}`]),
    ...(found === undefined ? [] : [`found ${valueLabel(found)}`]),
    ...(when === undefined ? [] : [`its when condition is false: ${when}`]),
  ];
  return `${device}: ${pathWords(path)}: ${[reason, ...values].join(", ")}`;
}
