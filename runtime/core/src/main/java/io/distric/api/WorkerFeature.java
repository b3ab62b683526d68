package io.distric.api;

import java.util.Locale;

/** An optional part of the protocol, which a worker announces for each of its task types. */
public enum WorkerFeature {
  /** The worker resolves and masks secrets. */
  SECRETS,
  /** The worker applies the settings of connections. */
  CONNECTIONS,

  /** The worker confirms the end of an attempt that the leader has given up. */
  CONFIRMED_ENDS,
  /** The type is a command, and the worker applies the option {@code ok} to it. */
  COMMAND,
  /** The worker is the agent of a host. Coordinators take this from its certificate. */
  AGENT,
  /** An attempt outlives the worker's process, and the next process continues it. */
  DETACHED,
  /** The worker sends the parameter {@code multipart} of an HTTP task. */
  MULTIPART,
  /** The result of an HTTP task has the field {@code location}. */
  LOCATION,
  /** The worker takes tasks of the type that ask for isolation. */
  ISOLATION,
  /** The worker isolates the type only in instances that have started at engine level 13. */
  ISOLATED_BY_DEFAULT,
  /** The worker protects a request to a host from data, or the type is the user's own. */
  GUARDS;

  /** Returns the name for users. Log entries contain it, so it must not change. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
