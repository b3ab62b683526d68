package io.distric.endpoint;

import io.distric.api.ProblemCode;
import io.distric.dsl.ast.Endpoint;
import io.distric.endpoint.EndpointRefusal.Reason;
import io.distric.secret.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The keys in the secrets of an endpoint, as this node has them at the moment.
 *
 * @param keys one for each secret that can be used
 * @param faults for each other secret, a sentence for the operator
 */
public record EndpointKeys(List<byte[]> keys, List<String> faults) {

  private static final int RETRY_SECONDS = 30;

  /** Reads the secrets of an endpoint without blocking. The future does not fail. */
  public static CompletableFuture<EndpointKeys> read(Endpoint endpoint, Secrets secrets) {
    CompletableFuture<EndpointKeys> all =
        CompletableFuture.completedFuture(new EndpointKeys(List.of(), List.of()));
    for (String name : endpoint.secrets()) {
      CompletableFuture<EndpointKeys> one =
          secrets
              .readAsync(name)
              .thenApply(value -> of(endpoint, name, value, secrets))
              .exceptionally(failure -> fault(describe(name, failure.getCause())));
      all = all.thenCombine(one, EndpointKeys::and);
    }
    return all;
  }

  private static EndpointKeys of(
      Endpoint endpoint, String name, Optional<String> value, Secrets secrets) {
    if (value.isEmpty()) {
      return fault(secrets.missing(name));
    }
    return SignedRequest.key(endpoint.signature().scheme(), value.get())
        .map(key -> new EndpointKeys(List.of(key), List.of()))
        .orElseGet(() -> fault("the secret '" + name + "' " + unusable(endpoint)));
  }

  private static String unusable(Endpoint endpoint) {
    return endpoint.signature().scheme().sendsSecret()
        ? "has only white space"
        : "must be whsec_ and a key in Base64";
  }

  private static String describe(String name, @Nullable Throwable cause) {
    return cause == null || cause instanceof TimeoutException
        ? "the store of the secret '" + name + "' does not answer"
        : String.valueOf(cause.getMessage());
  }

  private static EndpointKeys fault(String sentence) {
    return new EndpointKeys(List.of(), List.of(sentence));
  }

  private EndpointKeys and(EndpointKeys other) {
    return new EndpointKeys(joined(keys, other.keys), joined(faults, other.faults));
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    List<T> all = new ArrayList<>(first);
    all.addAll(second);
    return List.copyOf(all);
  }

  /**
   * Throws unless the sender of a body has used one of the keys.
   *
   * @param length number of valid bytes in the array
   */
  public void verify(Proof request, byte[] body, int length) throws EndpointRefusal {
    if (keys.isEmpty()) {
      // The sender is unknown, so the answer names neither the secret nor its file.
      throw new EndpointRefusal(
          Reason.NO_SECRET,
          ProblemCode.ENDPOINT_SECRET_MISSING.retry(
              "this node has no secret to verify the request; its log has the reason",
              RETRY_SECONDS));
    }
    if (keys.stream().noneMatch(key -> request.matches(key, body, length))) {
      throw request.mismatch(length);
    }
  }
}
