import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { DeviceDetail } from "../../../contract/api/devices/views.ts";
import { api } from "../../api/request.ts";
import { ConfigurationText, useFormat } from "../../components/configuration-text.tsx";
import { Loaded } from "../../components/feedback.tsx";
import { RevisionLink } from "../../components/links.tsx";
import { Card } from "../../components/page-header.tsx";
import { desiredRevision } from "./device-status.tsx";

export function DesiredConfiguration({ device }: { readonly device: DeviceDetail }): ReactNode {
  const [as, formatChoice] = useFormat(device);
  const revision = desiredRevision(device);
  const input = { params: { device: device.id }, query: { as: as === "text" ? "tree" : as, revision } } as const;
  const query = useQuery({
    queryKey: ["desired configuration", input],
    queryFn: () => api.text("GET /v1/devices/:device/config", input),
    refetchOnWindowFocus: false,
  });
  return (
    <Card title="Desired configuration" tools={formatChoice}>
      {revision !== undefined && (
        <p className="about">
          <span>
            As of <RevisionLink revision={revision} />.
          </span>
        </p>
      )}
      <Loaded query={query}>
        {(text) => <ConfigurationText text={text} format={as} name={`${device.name}-desired-${revision}`} />}
      </Loaded>
    </Card>
  );
}
