import type { ReactNode } from "react";
import type { OverrideView } from "../../../contract/api/services/views.ts";
import { requirementText } from "../../../services/ownership/draft/list-order.ts";
import { Links, NodeLink, RevisionLink } from "../../components/links.tsx";
import { Table } from "../../components/table.tsx";
import { Name, Text, valueLabel } from "../../components/text.tsx";

interface OverrideTableProps {
  readonly overrides: readonly OverrideView[];
  readonly showsService?: boolean;
}

export function OverrideTable({ overrides, showsService = false }: OverrideTableProps): ReactNode {
  return (
    <Table
      rows={overrides}
      size={10}
      columns={{
        ...(showsService && { Service: ({ service }: OverrideView) => <Links to="services" names={[service]} /> }),
        Node: ({ device, path }) => <NodeLink device={device} path={path} />,
        Device: ({ device }) => <Links to="devices" names={[device]} />,
        "Service's value": (row) => (
          <Text>{requirementText(row) ?? (row.required ? valueLabel(row.required) : "present")}</Text>
        ),
        "Present value": (row) => <Text>{presentText(row)}</Text>,
        Revision: ({ revision }) => <RevisionLink revision={revision} />,
        Author: ({ requestedBy, author = "unknown" }) => <Name>{requestedBy ?? author}</Name>,
        Comment: ({ title, comment }) => <Text>{title ?? comment}</Text>,
      }}
    />
  );
}

function presentText({ found, absent, insert }: OverrideView): string {
  if (found !== undefined) return valueLabel(found);
  return absent === true ? "present" : insert === undefined ? "deleted" : "another position";
}
