/** What a graph holds beyond the end of its journal. Each scans a small table, once. */
export const LATER_REVISIONS = "MATCH (r:Revision) WHERE r.record > $n RETURN r.id AS value ORDER BY r.id";
export const LATER_DEVICES = "MATCH (d:Device) WHERE d.revision >= $first RETURN d.name AS value ORDER BY d.name";
export const LATER_PLANS = `MATCH (p:Plan) WHERE regexp_extract(p.latest, '"time":"([^"]*)"', 1) > $time
  RETURN p.id + ' became ' + p.state AS value ORDER BY p.opened`;
