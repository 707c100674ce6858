/** Looks at a NETCONF server from outside with nothing but SSH: does it answer with a hello yet? */
import ssh2 from "ssh2";

export interface Connection {
  readonly port: number;
  readonly user: string;
  readonly privateKey: string;
  readonly limitMs: number;
}

/** Resolves with the host key when the server's hello is complete; with an empty subsystem channel netconfd is not up yet, and it rejects. */
export function readHello({ port, user, privateKey, limitMs }: Connection): Promise<string> {
  const client = new ssh2.Client();
  return new Promise<string>((resolve, reject) => {
    let text = "";
    let hostKey = "";
    const timer = setTimeout(() => {
      reject(new Error("the hello is incomplete"));
    }, limitMs);
    client.on("error", reject);
    client.on("close", () => {
      clearTimeout(timer);
      reject(new Error("the connection closed before the hello"));
    });
    client.on("ready", () => {
      client.subsys("netconf", (error, channel) => {
        if (error !== undefined) {
          reject(error);
          return;
        }
        channel.on("data", (bytes: Buffer) => {
          text += bytes.toString("utf8");
          if (text.includes("]]>]]>")) resolve(hostKey);
        });
        channel.on("close", () => {
          client.end();
        });
      });
    });
    const hostVerifier = (key: Buffer): boolean => {
      hostKey = key.toString("base64");
      return true;
    };
    client.connect({ host: "127.0.0.1", port, username: user, privateKey, hostVerifier });
  }).finally(() => client.end());
}
