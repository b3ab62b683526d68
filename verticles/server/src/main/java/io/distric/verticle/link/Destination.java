package io.distric.verticle.link;

import io.distric.api.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The namespace for which a worker opens a stream.
 *
 * @param id id of the namespace; empty for {@code default}, and if no namespace was found
 * @param refusal the answer if the namespace is not open on this node; null for {@code default}
 * @param coordinators gRPC addresses of the other coordinators that hold the namespace
 */
public record Destination(String id, @Nullable Problem refusal, List<String> coordinators) {

  /** The namespace that each coordinator holds. */
  public static final Destination DEFAULT = new Destination("", null, List.of());

  public Destination {
    coordinators = List.copyOf(coordinators);
  }

  /** Returns the destination of a stream that no coordinator would accept. */
  public static Destination refused(Problem problem) {
    return new Destination("", problem, List.of());
  }
}
