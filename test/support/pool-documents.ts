/** Pools and services for the module `lab`: a customer gets a port that is named after its number. */
export const NUMBER_PATH = "/ports/port/name";

export function documents(...all: readonly object[]): string {
  return all.map((each) => JSON.stringify(each)).join("\n---\n");
}

export function pool(from: number, to: number, more: object = {}): object {
  return { kind: "pool", name: "ids", range: { from, to }, ...more };
}

export function portDefinition(expression = 'allocate("ids")', more: object = {}): object {
  const rules = [{ path: `/lab:ports/port[name='\${${expression}}']/mtu`, value: 1500, ...more }];
  return { kind: "definition", name: "port", version: "1", rules };
}

export function customer(name: string, targets: readonly string[] = ["r1"], parameters: object = {}): object {
  return { kind: "service", name, definition: "port", targets, parameters };
}
