/** Creating and editing an instance. The form and its libraries load on demand. */
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Link, useParams, useSearchParams } from "react-router";
import type { ServiceFormQuery } from "../../../contract/api/services/requests.ts";
import type { ServiceDetail } from "../../../contract/api/services/views.ts";
import { isBuiltInKind } from "../../../plan/review/services/document-label.ts";
import { useRoute } from "../../api/queries.ts";
import { api } from "../../api/request.ts";
import { Failure, Loaded } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Card, PageHeader } from "../../components/page-header.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Text } from "../../components/text.tsx";
import { queryString, useFilter } from "../../components/url-state.ts";
import { useRole, useRoleOnAll } from "../identity/session.ts";
import { KIND_PURPOSES } from "./kinds.ts";
import { OverrideTable } from "./overrides.tsx";
import { Service } from "./service-page.tsx";

export function NewServicePage(): ReactNode {
  const definition = useSearchParams()[0].get("definition");
  // Without the parameter, this is also the address of a service called "new".
  const namesake = useRoute(
    "GET /v1/services/:service",
    { params: { service: "new" } },
    { enabled: definition === null },
  );
  if (definition === null && namesake.data !== undefined) return <Service service={namesake.data} />;
  if (definition === null || definition === "") return <DefinitionChoice />;
  const title = isBuiltInKind(definition) ? `New ${definition}` : "New service";
  return <FormPage key={definition} title={title} query={{ definition }} />;
}

export function EditServicePage(): ReactNode {
  const { name = "" } = useParams();
  return <FormPage key={name} title={`Edit ${name}`} query={{ service: name }} />;
}

function DefinitionChoice(): ReactNode {
  const [devices] = useFilter("devices");
  const formLink = (name: string): ReactNode => (
    <Link to={`/services/new${queryString({ definition: name, devices })}`}>
      <Name>{name}</Name>
    </Link>
  );
  const definitions = useRoute("GET /v1/definitions", {});
  const templates = definitions.data?.filter(({ kind }) => kind === "definition") ?? [];
  return (
    <>
      <PageHeader title="New service" about="Choose what to add. To change an existing object, edit its service." />
      <Failure error={definitions.error} />
      {templates.length > 0 && (
        <Card title="Your team’s templates">
          <Table
            rows={templates}
            keyOf={({ name }) => name}
            columns={{
              Definition: ({ name }) => formLink(name),
              Version: ({ version }) => <Text>{version}</Text>,
              Instances: ({ instances }) => instances,
            }}
          />
        </Card>
      )}
      <Card title="Built-in kinds">
        <Table
          rows={Object.entries(KIND_PURPOSES)}
          keyOf={([kind]) => kind}
          columns={{ Kind: ([kind]) => formLink(kind), Configures: ([, purpose]) => purpose }}
        />
      </Card>
    </>
  );
}

function FormPage({ title, query }: { readonly title: string; readonly query: ServiceFormQuery }): ReactNode {
  // Read once for each visit: the form must not change under the user, nor start from an earlier visit's copy.
  const loaded = useQuery({
    queryKey: ["form", query],
    queryFn: async () => {
      const [form, { InstanceForm }] = await Promise.all([
        api.call("GET /v1/service-form", { query }),
        import("./form/instance-form.tsx"),
      ]);
      return { form, InstanceForm };
    },
    staleTime: "static",
    gcTime: 0,
  });
  const definition = loaded.data?.form.definition;
  const about = definition && !isBuiltInKind(definition.name) && (
    <>
      Definition <Links to="definitions" names={[definition.name]} />, version <Text>{definition.version}</Text>.{" "}
      <Text>{definition.description}</Text>
    </>
  );
  const [devices] = useFilter("devices");
  const params = { service: query.service ?? "" };
  const service = useRoute("GET /v1/services/:service", { params }, { enabled: query.service !== undefined }).data;
  const mayEdit = useRoleOnAll("operator", service?.targets ?? []);
  // Only a user who may change a resource document gets its text.
  const isWithheld = query.service !== undefined && loaded.isSuccess && loaded.data.form.instance === undefined;
  const isOperator = useRole("operator") && !isWithheld && (service === undefined || mayEdit);
  return (
    <>
      <PageHeader title={title} about={about} />
      <OverrideWarning overrides={service?.overrides} />
      {isOperator ? (
        <Loaded query={loaded}>{({ form, InstanceForm }) => <InstanceForm form={form} devices={devices} />}</Loaded>
      ) : (
        <p className="empty">You need the operator role on all devices of a service to create or edit it.</p>
      )}
    </>
  );
}

function OverrideWarning({ overrides }: Pick<ServiceDetail, "overrides">): ReactNode {
  if (overrides === undefined) return null;
  return (
    <details className="card instance-form">
      <summary className="padded warn">
        Other changes have overridden this service. The form shows its own values, and sends only those that you change.
      </summary>
      <OverrideTable overrides={overrides} />
    </details>
  );
}
