/** Where the API listens: the TENURE_API_* variables, then `api` in `config.yaml`. */
import { X509Certificate, createPrivateKey } from "node:crypto";
import { resolve } from "node:path";
import type { ListenSettings } from "../../api/http/network-listener.ts";
import { type Environment, portVariable, variable } from "../../runtime/environment.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import type { TenureConfig } from "../settings/config.ts";
import { readUserFile } from "../../runtime/user-file.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";

const LOOPBACK = /^(localhost|::1|127(\.\d+){3})$/u;

export async function listenSettings(
  dataFolder: string,
  api: TenureConfig["api"],
  env: Environment = process.env,
): Promise<ListenSettings> {
  const host = variable("TENURE_API_HOST", env) ?? api.host ?? "127.0.0.1";
  const port = portVariable("TENURE_API_PORT", env) ?? api.port;
  const tls = await readKeyPair(
    variable("TENURE_API_TLS_CERT", env) ?? (api.tls && resolve(dataFolder, api.tls.cert)),
    variable("TENURE_API_TLS_KEY", env) ?? (api.tls && resolve(dataFolder, api.tls.key)),
  );
  const allowsPlaintext = (variable("TENURE_API_PLAINTEXT", env) ?? String(api.plaintext)) === "true";
  if (tls !== undefined || allowsPlaintext || LOOPBACK.test(host)) return { host, port, tls };
  throw new Error(
    `The API needs TLS to listen on ${host}. Set api.tls.cert and api.tls.key in config.yaml, ` +
      "or api.plaintext: true behind a proxy that terminates TLS.",
  );
}

async function readKeyPair(certFile: string | undefined, keyFile: string | undefined): Promise<ListenSettings["tls"]> {
  if (certFile === undefined && keyFile === undefined) return undefined;
  if (certFile === undefined || keyFile === undefined)
    throw new Error("Set both TENURE_API_TLS_CERT and TENURE_API_TLS_KEY.");
  try {
    const pair = {
      cert: await readUserFile(certFile, INPUT_LIMITS.certificates),
      key: await readUserFile(keyFile, INPUT_LIMITS.secret),
    };
    if (!new X509Certificate(pair.cert).checkPrivateKey(createPrivateKey(pair.key)))
      throw new Error("the key does not belong to the certificate");
    return pair;
  } catch (cause) {
    throw new Error(`Cannot use the API certificate ${certFile} with key ${keyFile}: ${errorMessage(cause)}`, {
      cause,
    });
  }
}
