package io.distric.api;

import java.util.Locale;

/** An optional part of the protocol, which a worker announces for each of its task types. */
public enum WorkerFeature {
  /** The worker resolves and masks secrets. */
  SECRETS,
  /** The worker applies the settings of connections. */
  CONNECTIONS,

  /** The worker confirms the end of an attempt that the leader has given up. */
  CONFIRMED_ENDS;

  /** Returns the name for users. Log entries contain it, so it must not change. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
