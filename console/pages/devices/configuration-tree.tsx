/** Desired configuration with blame. Each level loads when it is opened. */
import { type ReactNode, useState } from "react";
import type { BlameLine, ConfigurationNode } from "../../../contract/api/history/views.ts";
import { isAtOrBelow } from "../../../model/path.ts";
import { setterText } from "../../../services/ownership/setter-text.ts";
import { useRoute } from "../../api/queries.ts";
import { Loaded } from "../../components/feedback.tsx";
import { Links } from "../../components/links.tsx";
import { Pager } from "../../components/table.tsx";
import { Text, itemLabel } from "../../components/text.tsx";
import { chainText } from "../../../services/nested/chain-text.ts";
import { Commit } from "../../components/commit-link.tsx";
import { peopleText } from "../../../contract/attribution.ts";

interface TreeProps {
  readonly device: string;
  readonly selected: string;
  readonly onSelect: (path: string) => void;
}

const LEVEL_PAGE = 100;

export function ConfigurationTree({ path = "/", ...tree }: TreeProps & { readonly path?: string }): ReactNode {
  const [offset, setOffset] = useState(0);
  const input = { params: { device: tree.device }, query: { path, offset, limit: LEVEL_PAGE } };
  return (
    <Loaded query={useRoute("GET /v1/devices/:device/tree", input)}>
      {(page) => (
        <>
          <ul className="tree">
            {page.rows.map((node) => (
              <TreeNode key={node.path} node={node} isOnly={page.total === 1} tree={tree} />
            ))}
          </ul>
          {page.total === 0 && <p className="empty">The configuration is empty.</p>}
          <Pager {...page} size={LEVEL_PAGE} onMove={setOffset} />
        </>
      )}
    </Loaded>
  );
}

interface NodeProps {
  readonly node: ConfigurationNode;
  readonly isOnly: boolean;
  readonly tree: TreeProps;
}

function TreeNode({ node: { path, label, hasChildren, blame }, isOnly, tree }: NodeProps): ReactNode {
  const [isOpen, setOpen] = useState(isOnly || isAtOrBelow(tree.selected, path));
  const activate = (): void => {
    setOpen(!isOpen);
    if (blame !== undefined) tree.onSelect(path);
  };
  return (
    <li>
      <div className="node" aria-current={path === tree.selected}>
        <button type="button" aria-expanded={hasChildren ? isOpen : undefined} onClick={activate}>
          <Text>{label}</Text>{" "}
          <span className="value">
            <Text>{itemLabel(blame?.item)}</Text>
          </span>
        </button>
        {blame !== undefined && <Blame blame={blame} />}
      </div>
      {hasChildren && isOpen && <ConfigurationTree {...tree} path={path} />}
    </li>
  );
}

function Blame({
  blame: { owners, dependants, setBy, since, commit, chains = [], actor, ...people },
}: {
  readonly blame: BlameLine;
}): ReactNode {
  const isOwnersValue = setBy?.kind === "service" && owners.length === 1 && owners[0] === setBy.service;
  return (
    <span className="blame">
      {owners.length > 0 && (
        <span>
          owned by <Links to="services" names={owners} />
        </span>
      )}
      {dependants.length > 0 && (
        <span>
          required by <Links to="services" names={dependants.map(({ service }) => service)} />
        </span>
      )}
      {chains.map(({ service, relation, definitions }) => (
        <span key={`${service} ${relation}`}>
          <Text>{`${service} through ${chainText(definitions)}`}</Text>
        </span>
      ))}
      {!isOwnersValue && <Text>{setBy === undefined ? "absent" : setterText(setBy)}</Text>}
      {since !== undefined && <span>revision {since}</span>}
      {commit?.pullRequest?.title !== undefined && <Text>{commit.pullRequest.title}</Text>}
      {commit !== undefined && <Text>{peopleText(actor, people)}</Text>}
      <Commit commit={commit} />
    </span>
  );
}
