package io.distric.security;

import java.util.Locale;

/** A port over which nodes connect to each other with their certificates. */
public enum NodePort {
  GRPC,
  RAFT;

  /** Returns the name in the API and in the log. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
