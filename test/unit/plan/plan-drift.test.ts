/** Drift plans in both directions: what changes on the side that gives way, what is left alone, and what is said of both. */
import { describe, expect, it } from "vitest";
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { parseCanonicalPath } from "../../../model/values/canonical-value.ts";
import { type ServerDefaultsMode, compare } from "../../../plan/compare/compare.ts";
import { type DriftRequest, acceptDrift, enforceDrift } from "../../../plan/drift.ts";
import type { Finding } from "../../../plan/finding.ts";
import { operationPath } from "../../../plan/operation.ts";
import { valueOf } from "../../support/results.ts";
import { content, net, schema } from "./plan-model.ts";

const at = (path: string): string => `/plan-net:net/${path}`;

interface Story {
  readonly goal: object;
  readonly observed: object;
  readonly paths?: readonly string[];
  readonly mode?: ServerDefaultsMode;
}

function request({ goal, observed, paths = [], mode = "explicit" }: Story): DriftRequest {
  return {
    goal: net(goal),
    observed: net(observed, mode),
    paths: paths.map((path) => valueOf(parseCanonicalPath(schema, at(path))).path),
    softReferences: [],
    compare: (desired, live) => compare(desired, live, { defaultsMode: mode }),
  };
}

/** Kind, place and, of drift, both values. */
function lines(findings: readonly Finding[]): readonly string[] {
  return findings.map((finding) => {
    if (finding.kind === "reference-cycle") return finding.kind;
    const values = finding.kind === "drift" ? ` ${JSON.stringify([finding.expected, finding.found])}` : "";
    const scope = finding.kind === "drift" ? finding.scope : finding.kind;
    return `${scope} ${finding.path}${values}`.replaceAll(at(""), "");
  });
}

const drifted: Story = {
  goal: { hostname: "r1", interface: [{ name: "e0", mtu: 9000 }] },
  observed: { hostname: "by hand", interface: [{ name: "e0", mtu: 1400 }] },
  paths: ["interface[name='e0']/mtu"],
};

describe("enforce", () => {
  it("of the whole device is the comparison with its goal", () => {
    const whole = request({ ...drifted, paths: [] });
    expect(enforceDrift(whole)).toEqual(whole.compare(whole.goal, whole.observed));
  });

  it("of some paths shows the drift that it leaves alone: the device is not in sync after it", () => {
    const { operations, findings } = enforceDrift(request(drifted));
    expect(operations.map(operationPath)).toEqual([at("interface[name='e0']/mtu")]);
    expect(lines(findings)).toEqual(['unrelated hostname ["r1","by hand"]']);
  });
});

describe("accept", () => {
  it("gives desired state what the device has, and says what was wanted before", () => {
    const { goal, findings } = acceptDrift(request({ ...drifted, paths: [] }));
    expect(content(goal)).toEqual(drifted.observed);
    expect(lines(findings)).toEqual([
      'touched hostname ["r1","by hand"]',
      "touched interface[name='e0']/mtu [9000,1400]",
    ]);
  });

  it("of some paths leaves the rest of desired state, and the drift there", () => {
    const { goal, findings } = acceptDrift(request(drifted));
    expect(content(goal)).toEqual({ hostname: "r1", interface: [{ name: "e0", mtu: 1400 }] });
    expect(lines(findings)).toEqual([
      "touched interface[name='e0']/mtu [9000,1400]",
      'unrelated hostname ["r1","by hand"]',
    ]);
  });

  it("gives the change as items: what stays is not written again", () => {
    const story = {
      goal: { interface: [{ name: "e0", description: "stays" }, { name: "e1" }], rule: [{ name: "a" }, { name: "b" }] },
      observed: { interface: [{ name: "e0", description: "stays", mtu: 1400 }], rule: [{ name: "b" }, { name: "a" }] },
    };
    const { goal, change } = acceptDrift(request(story));
    expect(change.put.map((item) => item.path)).toEqual([at("rule"), at("interface[name='e0']/mtu")]);
    expect(change.remove).toEqual([at("interface[name='e1']")]);
    const items = new Map(itemsOf(net(story.goal)).map((item) => [item.path, item]));
    for (const path of change.remove) items.delete(path);
    for (const item of change.put) items.set(item.path, item);
    expect(content(valueOf(treeFromItems(schema, [...items.values()])))).toEqual(content(goal));
  });

  it("case 58: a default that somebody wrote on purpose stays written, whatever the server shows of it", () => {
    const written = { interface: [{ name: "e0", mtu: 1500 }] };
    for (const [mode, observed] of [
      ["explicit", { interface: [{ name: "e0" }] }],
      ["trim", { interface: [{ name: "e0" }] }],
      ["report-all", written],
    ] as const) {
      const { goal, change } = acceptDrift(request({ goal: written, observed, mode }));
      expect([content(goal), change]).toEqual([written, { put: [], remove: [] }]);
    }
    const shown = acceptDrift(request({ goal: written, observed: { interface: [{ name: "e0" }] } })).findings;
    expect(lines(shown)).toEqual(["explicitness interface[name='e0']/mtu"]);
  });
});
