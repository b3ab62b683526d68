package io.distric.task.run;

import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.protocol.TaskReferences.TaskGuard;
import io.distric.secret.Secrets;
import io.distric.task.PlainJson;
import io.distric.task.http.AttemptSecrets;
import io.distric.task.http.ConnectionCalls;
import io.distric.task.http.ConnectionSettings;
import io.distric.task.http.HttpAccess;
import io.distric.task.http.SealedLinks;
import io.distric.task.http.SecretDestinations;
import io.distric.task.http.UnresolvedException;
import io.distric.task.mail.MailSecrets;
import io.distric.task.mail.MailTask;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Runs attempts that refer to secrets or to a connection: resolves the references, and removes the
 * values from the report. Thread-safe.
 */
final class ResolvingRunner {

  static final Set<String> URLS = Set.of("/url", "/" + TaskConnection.PATH);

  private final TaskRegistry registry;
  private final Secrets secrets;
  private final ConnectionCalls connections;

  ResolvingRunner(TaskRegistry registry) {
    this.registry = registry;
    this.secrets = registry.secrets();
    this.connections = new ConnectionCalls(secrets.hosts());
  }

  /** Returns whether an attempt can need secrets although it has no references. */
  boolean mayHaveSealedLink(Assignment assignment) {
    return registry.isHttp(assignment.type()) && SealedLinks.mayBeIn(assignment.input());
  }

  /**
   * Runs an attempt.
   *
   * @param task runs an assignment without references
   */
  Command run(Assignment given, BiFunction<Assignment, HttpAccess, Command> task)
      throws InterruptedException {
    TaskGuard guard = given.references().guard();
    AttemptSecrets used =
        new AttemptSecrets(secrets, guard == null ? "" : guard.instance().toString());
    Assignment assignment = given;
    try {
      if (registry.isHttp(given.type())) {
        assignment = SealedLinks.open(given, used);
      }
      SecretDestinations destinations = new SecretDestinations(secrets.hosts(), used);
      boolean isMail = registry.find(assignment.type()) instanceof MailTask;
      if (isMail || registry.isHttp(assignment.type())) {
        destinations.checkChoice(assignment, isMail ? "server" : "url");
      }
      if (isMail) {
        MailSecrets.check(assignment, secrets.hosts(), used);
      } else {
        destinations.check(assignment, registry.isHttp(assignment.type()));
      }
    } catch (UnresolvedException e) {
      // A mask would show whether a text of the author equals a part of a secret.
      return failure(assignment, e);
    }
    Command report;
    try {
      report = run(assignment, used, task);
    } catch (UnresolvedException e) {
      report = failure(assignment, e);
    }
    return MaskedReports.of(report, used.mask(), guard == null ? List.of() : guard.reads());
  }

  private static Command failure(Assignment assignment, UnresolvedException cause) {
    String code = cause.error().code();
    return new Command.FailTask(
            assignment.task(),
            assignment.attempt(),
            code,
            String.valueOf(cause.getMessage()),
            TaskError.isRetryable(code))
        .withDelivery(Delivery.BLOCKED);
  }

  private Command run(
      Assignment assignment, AttemptSecrets used, BiFunction<Assignment, HttpAccess, Command> task)
      throws UnresolvedException, InterruptedException {
    TaskReferences references = assignment.references();
    boolean http = registry.isHttp(assignment.type());
    Map<String, Object> input =
        used.fill(assignment.input(), references.secrets(), http ? URLS : Set.of());
    TaskReferences.Connection connection = references.connection();
    if (http && connection != null) {
      return connections.run(
          assignment, input, ConnectionSettings.of(connection, used), used, task);
    }
    // Without secrets, nothing has checked the host yet.
    TaskReferences rest = used.names().isEmpty() ? references : references.resolved();
    return task.apply(
        assignment.with(assignment.deadline(), PlainJson.write(input), rest),
        new HttpAccess(
            used.mask(),
            used.names(),
            secrets.hosts(),
            null,
            HttpAccess.Confined.of(assignment),
            used.links(true)));
  }
}
