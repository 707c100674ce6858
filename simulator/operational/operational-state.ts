/** The operational state of one device. It follows the configuration that is in effect. */
import type { DataTree } from "../../model/tree.ts";
import { ietf } from "./models/ietf.ts";
import { iosxe } from "./models/iosxe.ts";
import { junos } from "./models/junos.ts";
import { openconfig } from "./models/openconfig.ts";
import { srlinux } from "./models/srlinux.ts";
import { type Router, SimulatedNetwork, type StateModel } from "./network.ts";
import { type StateLeaf, withLeafs } from "./state-tree.ts";

const MODELS: readonly StateModel[] = [ietf, openconfig, iosxe, srlinux, junos];

export class OperationalState {
  readonly #running: () => DataTree;
  readonly #network: SimulatedNetwork;
  readonly #fixed: readonly StateLeaf[];
  readonly #holdSeconds: number;
  readonly #routers = new WeakMap<DataTree, Router>();

  constructor(
    running: () => DataTree,
    network = new SimulatedNetwork(),
    fixed: readonly StateLeaf[] = [],
    delayMs = 0,
  ) {
    // A session notices a change when the state follows it.
    this.#holdSeconds = Math.ceil(delayMs / 1000);
    this.#running = running;
    this.#network = network;
    this.#fixed = fixed;
    network.join(this);
  }

  /** The device as its neighbours see it. */
  router(): Router {
    const running = this.#running();
    const router = this.#routers.get(running) ?? routerOf(running);
    this.#routers.set(running, router);
    return router;
  }

  addTo(tree: DataTree): DataTree {
    const leafs = MODELS.flatMap(({ router, portState, sessionState }) => {
      const { ports, neighbors } = router(this.#running());
      return [
        ...ports.flatMap(portState),
        ...neighbors.flatMap(
          (each) => sessionState?.(each, this.#network.sessionState(this, each), this.#holdSeconds) ?? [],
        ),
      ];
    });
    return withLeafs(tree, [...leafs, ...this.#fixed]);
  }

  stop(): void {
    this.#network.leave(this);
  }
}

function routerOf(config: DataTree): Router {
  const parts = MODELS.map(({ router }) => router(config));
  return { ports: parts.flatMap(({ ports }) => ports), neighbors: parts.flatMap(({ neighbors }) => neighbors) };
}
