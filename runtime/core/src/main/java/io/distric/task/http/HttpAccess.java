package io.distric.task.http;

import io.distric.protocol.Assignment;
import io.distric.protocol.SecretText;
import io.distric.secret.Mask;
import io.distric.secret.SecretHosts;
import io.distric.secret.Secrets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The effects of secrets and of a connection on each request of an attempt.
 *
 * @param secrets names of the secrets that the requests use
 * @param tls certificates of the connection; null: those of the JVM
 * @param confined the part of a request that must not follow a redirect to another origin
 * @param links hides the links of a response that contain a secret of its address
 */
public record HttpAccess(
    Mask mask,
    List<String> secrets,
    SecretHosts hosts,
    @Nullable SSLContext tls,
    Confined confined,
    LinkSeal links) {

  /** For an attempt without secrets and connection. */
  public static final HttpAccess PLAIN =
      new HttpAccess(
          Mask.NONE, List.of(), Secrets.NONE.hosts(), null, Confined.HEADERS, LinkSeal.NONE);

  /** The part of a request that only its first origin can get. Each includes the ones before it. */
  public enum Confined {
    HEADERS,
    BODY,
    REQUEST;

    private static final Pattern OUTSIDE_BODY =
        Pattern.compile("(?s)/(url|path|query|headers)(/.*)?");

    /** Returns the part for a task: also the body, if that contains a secret or is signed. */
    public static Confined of(Assignment task) {
      // A webhook sends all other parameters as its body.
      Predicate<String> outside =
          task.type().equals("notify.webhook")
              ? pointer -> pointer.equals("/url") || pointer.startsWith("/headers/")
              : OUTSIDE_BODY.asMatchPredicate();
      return task.references().secrets().stream().map(SecretText::pointer).allMatch(outside)
          ? HEADERS
          : BODY;
    }
  }

  /**
   * Returns the certificates for a request; null: those of the JVM.
   *
   * @param first address of the first request, which may have been redirected
   * @throws HttpTransport.Failure if a secret must not go to the address
   */
  @Nullable SSLContext tlsFor(HttpAddress first, HttpAddress address) throws HttpTransport.Failure {
    Optional<String> refused =
        hosts.refused(secrets, address.isSecure(), address.host(), address.port());
    if (refused.isPresent()) {
      throw new HttpTransport.Failure(
          HttpTransport.Reason.FORBIDDEN,
          ("secrets.hosts does not allow the secret '%s' for %s, so the task did not go on to this"
                  + " host; to allow it, add %1$s=HOST")
              .formatted(refused.get(), address.origin()));
    }
    return tls != null && first.trusts(address) ? tls : null;
  }
}
