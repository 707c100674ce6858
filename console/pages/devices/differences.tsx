/** A device's differences from its desired configuration. Each can be reverted or accepted by a plan of its own. */
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { visibleText } from "../../../model/visible-text.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { type Finding, findingPaths, isUndecided, isUnmanagedChange } from "../../../plan/finding.ts";
import { reviewDevice } from "../../../plan/review/device-review.ts";
import { findingNote } from "../../../plan/review/notes.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import type { ReviewRow } from "../../../plan/review/review-rows.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { api } from "../../api/request.ts";
import { PagedDiff } from "../../components/diff.tsx";
import { Loaded } from "../../components/feedback.tsx";
import { Card } from "../../components/page-header.tsx";
import { Pager, usePage } from "../../components/table.tsx";
import { Text } from "../../components/text.tsx";
import { RequestButton } from "../changes/request-button.tsx";
import { useRole } from "../identity/session.ts";
import { pathSegments } from "../../../model/paths/path-text.ts";

type Direction = "enforce" | "accept";

interface Difference {
  readonly path: string;
  /** The parents, or the blocks of a CLI device. */
  readonly heading: string;
  /** In the title of a plan. */
  readonly label: string;
  readonly directions: readonly Direction[];
  /** Computed for the visible page only. */
  readonly rows: () => readonly ReviewRow[];
}

const PAGE = 25;
const TITLE_LENGTH = 120;
const VERBS = { enforce: "Revert", accept: "Accept" } as const;

interface DifferencesProps {
  readonly device: DeviceView;
  /** The digest of the drift check's plan section. */
  readonly section: string;
}

export function Differences({ device, section }: DifferencesProps): ReactNode {
  const read = () => api.text("GET /v1/documents/:digest", { params: { digest: section } });
  const query = useQuery({
    queryKey: [section],
    queryFn: async () => differencesOf(JSON.parse(await read()) as PlanSection),
    staleTime: "static",
  });
  const count = query.data && <span className="muted">{counted(query.data.length, "difference")}</span>;
  return (
    <Card title="Changes that would restore the desired configuration" tools={count}>
      <Loaded query={query}>{(differences) => <List device={device} differences={differences} />}</Loaded>
    </Card>
  );
}

function List(props: { readonly device: DeviceView; readonly differences: readonly Difference[] }): ReactNode {
  const { device, differences } = props;
  const [page, pager] = usePage(differences, PAGE);
  const isOperator = useRole("operator");
  const isPossible = (direction: Direction): boolean => direction === "accept" || device.isReadOnly !== true;
  return (
    <>
      <p className="hint padded">
        <strong>Revert</strong> plans one change on the device. <strong>Accept</strong> plans to take the device's value
        into desired state. The plan adds only what that change depends on; the rest remains drift.
      </p>
      <ul className="differences">
        {page.map(({ path, heading, label, directions, rows }, index) => (
          <li key={pager.offset + index}>
            <div>
              <code className="muted">
                <Text>{heading}</Text>
              </code>
              <PagedDiff rows={rows()} />
            </div>
            {isOperator && (
              <fieldset className="row" aria-label={visibleText(label)}>
                {directions.filter(isPossible).map((direction) => (
                  <DifferenceButton key={direction} device={device} direction={direction} path={path} label={label} />
                ))}
              </fieldset>
            )}
          </li>
        ))}
      </ul>
      <Pager {...pager} />
    </>
  );
}

interface ButtonProps extends Pick<Difference, "path" | "label"> {
  readonly device: DeviceView;
  readonly direction: Direction;
}

function DifferenceButton({ device: { id, name }, direction, path, label }: ButtonProps): ReactNode {
  const verb = VERBS[direction];
  const usual = shortened(`${verb.toLowerCase()} drift on ${name}: ${label}`);
  return (
    <RequestButton
      label={verb}
      about={`${verb}s this difference on ${name}: ${label}.`}
      send={({ title = usual, ...options }) =>
        api.call("POST /v1/plans", { body: { ...options, title, direction, devices: [id], paths: [path] } })
      }
    />
  );
}

function differencesOf(section: PlanSection): readonly Difference[] {
  const changes = section.operations.map(
    (operation): Difference => ({
      ...placeOf(operation),
      directions: ["enforce", "accept"],
      rows: () => operationRows(section, operation),
    }),
  );
  return sortNaturally([...changes, ...section.findings.filter(isUndecided).map(undecided)], ({ path }) => path);
}

function placeOf({
  path,
  lines,
}: Pick<PlanSection["operations"][number], "path" | "lines">): Pick<Difference, "path" | "heading" | "label"> {
  if (lines === undefined)
    return { path, heading: pathWords(`/${pathSegments(path).slice(0, -1).join("/")}`), label: pathWords(path) };
  const { context, before, after } = lines;
  return { path, heading: context.join(" > "), label: [...context, before[0] ?? after[0]].join(" > ") };
}

/** Without the parents, which the heading names, unless the device would also delete something elsewhere. */
function operationRows(section: PlanSection, operation: PlanSection["operations"][number]): readonly ReviewRow[] {
  const { lines, cause } = reviewDevice({ ...section, operations: [operation], findings: [] }, "enforce");
  const depth = operation.lines?.context.length ?? pathSegments(operation.path).length - 1;
  const parents = operation.implied === undefined ? depth : 0;
  const rows = lines.slice(parents).map((line) => ({ ...line, depth: line.depth - parents }));

  return cause === undefined || cause === "drift" ? rows : [...rows, { kind: "note", depth: 0, text: cause }];
}

/** A difference for which Tenure sends nothing until a plan names its path. Only a secret can be written again. */
function undecided(finding: Finding): Difference {
  const isSecret = finding.kind === "left-alone" && finding.reason === "secret-changed";
  return {
    ...placeOf({ path: findingPaths(finding)[0] ?? "/" }),
    directions: isUnmanagedChange(finding) ? [] : isSecret ? ["enforce", "accept"] : ["accept"],
    rows: () => [{ kind: "note", depth: 0, text: findingNote(finding).text }],
  };
}

function shortened(title: string): string {
  return title.length <= TITLE_LENGTH ? title : `${title.slice(0, TITLE_LENGTH - 1).toWellFormed()}…`;
}
