import type { ReactNode } from "react";
import { endText } from "../../../analysis/links/link-text.ts";
import type { LinkView } from "../../../contract/api/links/routes.ts";
import { useRoute } from "../../api/queries.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { type Columns, Table } from "../../components/table.tsx";
import { Text } from "../../components/text.tsx";

const COLUMNS: Columns<LinkView> = {
  Port: ({ near }) => <Text>{endText(near)}</Text>,
  Neighbor: ({ far }) => <Links to="devices" names={[far.device]} />,
  "Its port": ({ far }) => <Text>{endText(far)}</Text>,
  Protocols: ({ protocols }) => protocols.join(", "),
};

export function DeviceLinks({ device }: { readonly device: string }): ReactNode {
  return (
    <Card title="Links">
      <Loaded query={useRoute("GET /v1/devices/:device/links", { params: { device } })}>
        {(links) => (
          <Table
            rows={links}
            columns={COLUMNS}
            empty="No other device shares a subnet, a cable or a BGP session with it."
          />
        )}
      </Loaded>
    </Card>
  );
}
