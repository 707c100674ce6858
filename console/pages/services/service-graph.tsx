/** Three columns: the service, the nodes that it owns or depends on, and the other services that use them. */
import { keepPreviousData } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { Link } from "react-router";
import type { ServiceNode } from "../../../contract/api/services/views.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { linkVerb } from "../../../plan/review/link-verb.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { visibleText } from "../../../model/visible-text.ts";
import { useRoute } from "../../api/queries.ts";
import { url } from "../../api/request.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Pager } from "../../components/table.tsx";
import { chainText } from "../../../services/nested/chain-text.ts";

interface Place {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

const GRAPH_PAGE = 20;
const [WIDTH, ROW_HEIGHT, BOX_HEIGHT, CHARACTER_WIDTH] = [1240, 58, 46, 7.9];
const COLUMNS = { service: { x: 2, width: 200 }, nodes: { x: 330, width: 580 }, others: { x: 1038, width: 200 } };
const RELATIONS = { owns: "owns", depends: "depends on" };

export function ServiceGraph({ service }: { readonly service: string }): ReactNode {
  const [offset, setOffset] = useState(0);
  const query = useRoute(
    "GET /v1/services/:service/graph",
    { params: { service }, query: { offset, limit: GRAPH_PAGE } },
    {
      placeholderData: keepPreviousData,
    },
  );
  const legend = Object.entries(RELATIONS).map(([relation, label]) => (
    <span key={relation} className={`legend ${relation}`}>
      {label}
    </span>
  ));
  return (
    <Card title="Ownership" tools={legend}>
      <Loaded query={query}>
        {(page) => (
          <>
            <Drawing service={service} nodes={page.rows} />
            <Pager {...page} size={GRAPH_PAGE} onMove={setOffset} />
          </>
        )}
      </Loaded>
    </Card>
  );
}

function Drawing({ service, nodes }: { readonly service: string; readonly nodes: readonly ServiceNode[] }): ReactNode {
  const others = [...new Set(nodes.flatMap(({ sharedWith }) => sharedWith.map((use) => use.service)))];
  const height = Math.max(1, nodes.length, others.length) * ROW_HEIGHT;
  const root = { ...COLUMNS.service, y: height / 2 };
  const placeOf = (name: string): Place => ({
    ...COLUMNS.others,
    y: ((others.indexOf(name) + 0.5) * height) / others.length,
  });
  return (
    <svg className="graph" viewBox={`0 0 ${WIDTH} ${height}`} role="group" aria-label="Ownership graph">
      <Box place={root} kind="root" title={service} detail="this service" />
      {nodes.map((node, index) => {
        const place = { ...COLUMNS.nodes, y: ((index + 0.5) * height) / nodes.length };
        const kind = node.sharedWith.length === 0 ? "" : "shared";
        return (
          <g key={index}>
            <path className={node.relation} d={curve(root, place)} />
            {node.sharedWith.map((use, edge) => (
              <path key={edge} className={use.relation} d={curve(place, placeOf(use.service))} />
            ))}
            <Link to={url`/devices/${node.devices[0] ?? ""}?path=${node.path}`}>
              <Box place={place} kind={kind} title={pathWords(node.path)} detail={nodeDetail(node)} />
            </Link>
          </g>
        );
      })}
      {others.map((name) => (
        <Link key={name} to={url`/services/${name}`}>
          <Box place={placeOf(name)} kind="" title={name} detail="service" />
        </Link>
      ))}
    </svg>
  );
}

function nodeDetail({ relation, absent, exclusive, chain, devices, sharedWith }: ServiceNode): string {
  const shared = sharedWith.map((use) => `${use.service} ${linkVerb(use.relation, use.absent, use.exclusive)} it`);
  const state = absent
    ? "must be absent"
    : exclusive
      ? "no other entries"
      : { owns: "owned", depends: "required" }[relation];
  const through = chain === undefined ? "" : ` through ${chainText(chain)}`;
  return [`${state} on ${deviceRanges(devices)}${through}`, ...shared].join("; ");
}

function curve(from: Place, to: Place): string {
  const start = from.x + from.width;
  const middle = (start + to.x) / 2;
  return `M${start} ${from.y}C${middle} ${from.y} ${middle} ${to.y} ${to.x} ${to.y}`;
}

interface BoxProps {
  readonly place: Place;
  readonly kind: string;
  readonly title: string;
  readonly detail: string;
}

function Box({ place: { x, y, width }, kind, title, detail }: BoxProps): ReactNode {
  const room = Math.floor((width - 24) / CHARACTER_WIDTH);
  const [name, more] = [visibleText(title), visibleText(detail)];
  return (
    <g className={kind} transform={`translate(${x} ${y - BOX_HEIGHT / 2})`}>
      <title>{`${name}: ${more}`}</title>
      <rect width={width} height={BOX_HEIGHT} rx={7} />
      <text className="name" x={12} y={19}>
        {name.length > room ? `…${name.slice(1 - room)}` : name}
      </text>
      <text className="detail" x={12} y={36}>
        {more.length > room ? `${more.slice(0, room - 1)}…` : more}
      </text>
    </g>
  );
}
