package io.distric.task.mail;

import io.distric.dsl.ast.TaskError;
import io.distric.protocol.Assignment;
import io.distric.protocol.SecretText;
import io.distric.secret.SecretHosts;
import io.distric.task.http.AttemptSecrets;
import io.distric.task.http.UnresolvedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Applies {@code secrets.hosts} to a mail. Its refusals are not masked, so they quote no value. */
public final class MailSecrets {

  /** The parameters that do not reach the recipients, whom an author chooses freely. */
  private static final Set<String> FOR_SERVER =
      Set.of("/server", "/user", "/password", "/authorities");

  private MailSecrets() {}

  /**
   * Checks an attempt. Reads only the secrets in the address of the server.
   *
   * @throws UnresolvedException if it must not run
   */
  public static void check(Assignment assignment, SecretHosts hosts, AttemptSecrets used)
      throws UnresolvedException, InterruptedException {
    List<SecretText> texts = assignment.references().secrets();
    for (SecretText text : texts) {
      if (!FOR_SERVER.contains(text.pointer())) {
        refuse(hosts.restricted(text.names()), "the content or the addresses of a mail");
      }
    }
    List<String> names = texts.stream().flatMap(text -> text.names().stream()).toList();
    if (hosts.restricted(names).isEmpty()) {
      return;
    }
    refuse(hosts.withheld(names), "any host");
    List<SecretText> inServer =
        texts.stream().filter(it -> it.pointer().equals("/server")).toList();
    MailServer server;
    try {
      server = MailServer.of(new MailParameters(used.fill(assignment.input(), inServer, Set.of())));
    } catch (IllegalArgumentException e) {
      throw new UnresolvedException(TaskError.BAD_INPUT, String.valueOf(e.getMessage()));
    }
    boolean secure = server.security() != MailServer.Security.NONE;
    refuse(
        hosts.refused(names, secure, server.host(), server.port()),
        inServer.isEmpty() ? server.toString() : "the host that a secret names");
  }

  private static void refuse(Optional<String> secret, String place) throws UnresolvedException {
    if (secret.isPresent()) {
      throw new UnresolvedException(
          TaskError.FORBIDDEN,
          "secrets.hosts does not allow the secret '%s' for %s; the mail was not sent"
              .formatted(secret.get(), place));
    }
  }
}
