import type { ReactNode } from "react";
import type { DefinitionView } from "../../../contract/api/services/views.ts";
import { KIND_WORDS, isBuiltInKind } from "../../../plan/review/services/document-label.ts";
import { useRoute } from "../../api/queries.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Links, RevisionLink } from "../../components/links.tsx";
import { PageHeader } from "../../components/page-header.tsx";
import { Search, matches } from "../../components/search.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Text } from "../../components/text.tsx";
import { useFilter } from "../../components/url-state.ts";

/** Pools and compliance rules have their own pages. */
const isListed = ({ kind }: DefinitionView): boolean => kind === "definition" || kind === "providerConfig";

export function DefinitionsPage(): ReactNode {
  const [search, setSearch] = useFilter("q");
  return (
    <>
      <PageHeader title="Definitions" about="A definition turns the parameters of a service into configuration.">
        <Search label="Filter by name" value={search} onChange={setSearch} />
      </PageHeader>
      <Loaded query={useRoute("GET /v1/definitions", {})}>
        {(documents) => (
          <Table
            key={search}
            rows={documents.filter((each) => isListed(each) && matches(search, [each.name]))}
            keyOf={({ name }) => name}
            empty={
              documents.some(isListed)
                ? "No definition matches the filter."
                : "No definitions. Submit one with tenure service put."
            }
            columns={{
              Name: ({ name }) => <Links to="definitions" names={[name]} />,
              Kind: ({ kind }) => KIND_WORDS[kind],
              Version: ({ name, kind, version }) =>
                kind === "definition" && !isBuiltInKind(name) && <Name>{version}</Name>,
              Instances: (each) => <Text>{instancesText(each)}</Text>,
              Changed: ({ revision }) => <RevisionLink revision={revision} />,
            }}
          />
        )}
      </Loaded>
    </>
  );
}

function instancesText({ kind, version, instances, older }: DefinitionView): string {
  if (older.length === 0) return String(instances);
  const olderText = (text: string): string =>
    kind === "definition" && text !== version ? `version ${text}` : "an older text";
  return [`${instances} of the newest`, ...older.map((each) => `${each.instances} of ${olderText(each.version)}`)].join(
    ", ",
  );
}
