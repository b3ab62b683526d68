import { hostname } from "node:os";
import { createSecureContext } from "node:tls";
import { InvalidRequestError, messageOf } from "../errors.js";
import { fileOf, isAddress, listOf, namespaceOf, printable, variable, wholeNumber } from "../settings.js";
import type { WorkerSettings } from "../threads.js";
import { SLOTS_MAX } from "./task.js";

/** `console` and the usual libraries for logging have these methods. */
export interface Logger {
  info(text: string): void;
  warn(text: string): void;
}

export interface WorkerOptions {
  /** `host:port` of the gRPC port of at least one coordinator. Default: `DISTRIC_COORDINATORS`, else 127.0.0.1:9090. */
  coordinators?: string | readonly string[] | undefined;
  /** A name that no other worker has. Default: `DISTRIC_WORKER_NAME`, else the host name and the process id. */
  name?: string | undefined;
  /** Access key with the role `worker`. Default: `DISTRIC_KEY`, else the file in `DISTRIC_HTTP_KEY_FILE`. */
  key?: string | undefined;
  /** The namespace that the worker serves. Default: `DISTRIC_NAMESPACE`, else that of the key. */
  namespace?: string | undefined;
  /** PEM file with the authorities of the cluster. It turns TLS on. Default: `DISTRIC_AUTHORITIES`. */
  authorities?: string | undefined;
  /** PEM file with the certificate of the worker. Default: `DISTRIC_TLS_CERTIFICATE_FILE`. */
  certificateFile?: string | undefined;
  /** PEM file with the key of this certificate. Default: `DISTRIC_TLS_KEY_FILE`. */
  privateKeyFile?: string | undefined;
  /** Tasks of one type that run at the same time. Default: `DISTRIC_WORKER_SLOTS`, else 256. */
  slots?: number | undefined;
  /** Default: `DISTRIC_WORKER_LABELS`, as in `a=b,c=d`. */
  labels?: Record<string, string> | undefined;
  /** Default: `DISTRIC_WORKER_ZONE`. */
  zone?: string | undefined;
  /** Milliseconds in which tasks can finish after a stop. Default: `DISTRIC_WORKER_GRACE` in seconds, else 25 s. */
  grace?: number | undefined;
  /** Whether tasks that ask for isolation fail. Default: `DISTRIC_WORKER_ISOLATION_REQUIRED`, else false. */
  isolationRequired?: boolean | undefined;
  /** Folder with one file for each secret. Default: `DISTRIC_SECRETS_DIR`. */
  secretsDir?: string | undefined;
  /** Whether `run` stops the worker on SIGTERM and SIGINT. Default: true. */
  handleSignals?: boolean | undefined;
  /** For the messages of the worker itself. Default: the standard error stream. */
  logger?: Logger | undefined;
}

const GRACE_SECONDS_MAX = 86_400;
let unnamedWorkers = 0;

/** Checks the options, and fills in the variables and the defaults. */
export function settingsOf(options: WorkerOptions): WorkerSettings {
  const keyFile = () => fileOf("DISTRIC_HTTP_KEY_FILE", variable("DISTRIC_HTTP_KEY_FILE"));
  const key = (options.key ?? variable("DISTRIC_KEY") ?? keyFile())?.trim();
  const grace = () => wholeNumber("DISTRIC_WORKER_GRACE", variable("DISTRIC_WORKER_GRACE") ?? 25, 0, GRACE_SECONDS_MAX);
  const slots = options.slots ?? variable("DISTRIC_WORKER_SLOTS") ?? 256;
  return {
    coordinators: addresses(options.coordinators ?? variable("DISTRIC_COORDINATORS") ?? "127.0.0.1:9090"),
    name: options.name ?? variable("DISTRIC_WORKER_NAME") ?? uniqueName(),
    key: printable("the key", key === "" ? undefined : key),
    namespace: namespaceOf(options.namespace),
    tls: tlsOf(options),
    slots: wholeNumber("slots (DISTRIC_WORKER_SLOTS)", slots, 1, SLOTS_MAX),
    labels: checkedLabels(options.labels ?? labelsOf(variable("DISTRIC_WORKER_LABELS"))),
    zone: options.zone ?? variable("DISTRIC_WORKER_ZONE") ?? "",
    graceMillis: wholeNumber("grace", options.grace ?? grace() * 1000, 0, GRACE_SECONDS_MAX * 1000),
    isolationRequired: options.isolationRequired ?? flag("DISTRIC_WORKER_ISOLATION_REQUIRED"),
    handleSignals: options.handleSignals ?? true,
    secrets: { folder: options.secretsDir ?? variable("DISTRIC_SECRETS_DIR"), variables: { ...process.env } },
  };
}

function uniqueName(): string {
  return `${hostname()}-${process.pid}${++unnamedWorkers > 1 ? `-${unnamedWorkers}` : ""}`;
}

function addresses(given: string | readonly string[]): string[] {
  const all = listOf(given);
  const wrong = all.length === 0 ? "" : all.find((address) => !isAddress(address));
  if (wrong === undefined) return all;
  const advice = "give the host and the gRPC port of a coordinator, such as 127.0.0.1:9090";
  throw new InvalidRequestError(`coordinators (DISTRIC_COORDINATORS) has '${wrong}'; ${advice}`);
}

function labelsOf(text: string | undefined): Record<string, string> {
  const pairs = listOf(text ?? []).map((pair): [string, string] => {
    const [, name, value] = /^([^=]+)=(.*)$/.exec(pair) ?? [];
    if (name !== undefined && value !== undefined) return [name.trim(), value.trim()];
    throw new InvalidRequestError(`DISTRIC_WORKER_LABELS has '${pair}'; write labels as gpu=yes,disk=ssd`);
  });
  return Object.fromEntries(pairs);
}

function checkedLabels(labels: Record<string, string>): Record<string, string> {
  const wrong = Object.keys(labels).find((name) => typeof labels[name] !== "string");
  if (wrong !== undefined) throw new InvalidRequestError(`the value of the label '${wrong}' must be a text`);
  return labels;
}

function flag(name: string): boolean {
  const value = variable(name) ?? "false";
  if (!/^(true|false)$/i.test(value)) throw new InvalidRequestError(`${name} is '${value}', but must be true or false`);
  return value.toLowerCase() === "true";
}

function tlsOf(options: WorkerOptions): WorkerSettings["tls"] {
  const read = (name: string, option: string | undefined) => fileOf(name, option ?? variable(name));
  const authorities = read("DISTRIC_AUTHORITIES", options.authorities);
  const certificate = read("DISTRIC_TLS_CERTIFICATE_FILE", options.certificateFile);
  const key = read("DISTRIC_TLS_KEY_FILE", options.privateKeyFile);
  if ((authorities ?? certificate ?? key) === undefined) return undefined;
  if (authorities === undefined || (certificate === undefined) !== (key === undefined)) {
    const files = "DISTRIC_AUTHORITIES, DISTRIC_TLS_CERTIFICATE_FILE and DISTRIC_TLS_KEY_FILE";
    throw new InvalidRequestError(`a file for TLS is missing; set all of ${files}, or their options`);
  }
  try {
    createSecureContext({ ca: authorities, cert: certificate, key });
  } catch (cause) {
    const message = `the certificate of the worker and its key must be PEM, and belong together: ${messageOf(cause)}`;
    throw new InvalidRequestError(message, undefined, { cause });
  }
  return { authorities, certificate, key };
}
