package io.distric.access;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The revoked certificates of workers. Immutable.
 *
 * @param until by the name in a certificate: those that were issued until this time are invalid, in
 *     milliseconds since the epoch
 */
public record Revocations(Map<String, Long> until) {

  /** No certificate is revoked. */
  public static final Revocations NONE = new Revocations(Map.of());

  /** Maximum number of names. A constant, because all replicas must behave the same. */
  public static final int NAMES_MAX = 100_000;

  public Revocations {
    until = Collections.unmodifiableMap(new TreeMap<>(until));
  }

  /** Returns whether a certificate is revoked. */
  public boolean includes(String name, long issuedAt) {
    Long last = until.get(name);
    return last != null && issuedAt <= last;
  }

  public boolean isEmpty() {
    return until.isEmpty();
  }

  /** A clock that was set back makes no certificate valid again. */
  Revocations with(Revocations added) {
    Map<String, Long> all = new TreeMap<>(until);
    added.until.forEach((name, time) -> all.merge(name, time, Math::max));
    return new Revocations(all);
  }

  @Nullable Problem refusal(Revocations added) {
    long more = added.until.keySet().stream().filter(name -> !until.containsKey(name)).count();
    return until.size() + more <= NAMES_MAX
        ? null
        : ProblemCode.BAD_PARAMETER.problem(
            "a cluster can revoke at most %d names; list the valid ones in tls.workers instead"
                .formatted(NAMES_MAX));
  }
}
