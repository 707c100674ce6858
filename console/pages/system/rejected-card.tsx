import type { ReactNode } from "react";
import { useRoute } from "../../api/queries.ts";
import { Card } from "../../components/page-header.tsx";
import { useSession } from "../identity/session.ts";
import { ChangeItems } from "./change-item.tsx";
import { REFRESH } from "./needs-you-card.tsx";

const SHOWN_MS = 7 * 86_400_000;

/** This person's changes that were rejected within a week, and not planned again. Nothing if there are none. */
export function RejectedCard(): ReactNode {
  const author = useSession().data?.user?.name;
  const query = { state: "rejected", per: "change", author, limit: 20 } as const;
  const { data = [], dataUpdatedAt } = useRoute(
    "GET /v1/plans",
    { query },
    { ...REFRESH, enabled: author !== undefined },
  );
  const recent = data.filter(({ since }) => Date.parse(since) > dataUpdatedAt - SHOWN_MS);
  if (recent.length === 0) return null;
  return (
    <Card title="Your rejected changes">
      <ul className="items">
        <ChangeItems plans={recent.toReversed()} to="/plans?q=rejected" />
      </ul>
    </Card>
  );
}
