/** Lists in the style of OpenConfig: each key refers to a leaf in the `config` container of its entry. */
export const PORTS_MODULE = `module ports {
  namespace "urn:tenure:test:ports";
  prefix p;
  container ports {
    list port {
      key name;
      leaf name { type leafref { path "../config/name"; } }
      container config { leaf name { type string; } leaf note { type string; } }
      container state { config false; leaf up { type boolean; } }
      container units {
        list unit {
          key id;
          leaf id { type leafref { path "../config/id"; } }
          container config { leaf id { type uint8; } leaf note { type string; } }
        }
      }
    }
  }
}`;
