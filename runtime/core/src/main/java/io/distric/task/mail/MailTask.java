package io.distric.task.mail;

import io.distric.codec.MailName;
import io.distric.command.Entry.Delivery;
import io.distric.config.ExecuteConfig;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.protocol.TaskReferences.TaskGuard;
import io.distric.secret.SecretHosts;
import io.distric.security.ClientTls;
import io.distric.task.DeliveringAttempt;
import io.distric.task.HideableTask;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.http.PrivateAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The task {@code smtp.send}. Thread-safe. An attempt blocks its thread. */
public final class MailTask implements HideableTask {

  private static final TaskDescription DESCRIPTION =
      TaskDescriptions.of(TaskDescriptions.SMTP_SEND).orElseThrow();

  /** Maximum time for all before the last line of a mail. */
  private static final Duration DIALOGUE_MAX = Duration.ofMinutes(1);

  /** The dialogue ends before the time limit of the attempt, which leaves the effect unknown. */
  private static final int DIALOGUE_PERCENT = 80;

  private final boolean privateAllowed;
  private final List<String> privateHosts;
  private final String ownName;
  private final InstantSource clock;
  private volatile @Nullable MailTransport transport;

  /** Creates the task. It can check parameters at once, but needs {@link #use} to run. */
  public MailTask(ExecuteConfig config, InstantSource clock) {
    this.privateAllowed = config.httpPrivateAllowed();
    this.privateHosts = config.privateHostList();
    this.ownName = config.mailHostName();
    this.clock = clock;
  }

  /** Sets the transport, which exists only when the event loops run. */
  public void use(MailTransport started) {
    transport = started;
  }

  @Override
  public String name() {
    return TaskDescriptions.SMTP_SEND;
  }

  @Override
  public List<String> validate(Map<String, Object> constants) {
    List<String> faults = new ArrayList<>(faults(constants));
    if (constants.containsKey("password")) {
      faults.add("every viewer of the catalog can read the password; use secret(\"name\")");
    }
    return faults;
  }

  /**
   * Returns why a node would refuse some parameters of a mocked task. Empty if they seem to be for
   * a user's task with the same name.
   */
  public static Optional<String> refusal(Map<String, Object> known) {
    return known.get("server") instanceof String server
            && server.matches("smtps?://.*")
            && DESCRIPTION.names().containsAll(known.keySet())
        ? faults(known).stream().findFirst()
        : Optional.empty();
  }

  private static List<String> faults(Map<String, Object> known) {
    MailParameters given = new MailParameters(known);
    List<String> faults = new ArrayList<>();
    for (String name : known.keySet()) {
      try {
        Object _ =
            switch (name) {
              case "server" -> MailServer.of(given);
              case "from", "reply_to" -> given.address(name);
              case "to", "cc", "bcc" -> given.addresses(name);
              case "subject", "from_name" -> given.line(name);
              default -> name;
            };
      } catch (IllegalArgumentException e) {
        faults.add(String.valueOf(e.getMessage()));
      }
    }
    return faults;
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException, ExecutionException {
    DeliveringAttempt attempt = context instanceof DeliveringAttempt known ? known : _ -> {};
    attempt.reached(Delivery.BLOCKED);
    MailParameters given = new MailParameters(context.input());
    Mail mail;
    MailTransport.Access access;
    List<InetAddress> addresses;
    try {
      checkNames(given);
      mail = Mail.of(given, context.idempotencyKey());
      MailServer server = MailServer.of(given);
      TaskGuard guard = attempt.guard();
      addresses = resolve(server, guard != null && guard.isFromData(given.text("server")));
      if (addresses.isEmpty()) {
        return failure(
            TaskError.FORBIDDEN, PrivateAddresses.refusal(server.toString(), privateAllowed));
      }
      String authorities = given.text("authorities");
      access =
          new MailTransport.Access(
              server,
              ownName.isEmpty() ? machineName() : ownName,
              given.text("user"),
              given.text("password"),
              authorities.isEmpty() ? null : ClientTls.trust(authorities));
    } catch (IllegalArgumentException e) {
      return failure(TaskError.BAD_INPUT, String.valueOf(e.getMessage()));
    } catch (UnknownHostException e) {
      attempt.reached(Delivery.NOT_SENT);
      return failure(TaskError.CONNECT_FAILED, "cannot resolve the mail server: " + e.getMessage());
    } catch (IOException e) {
      return failure(TaskError.BAD_CONNECTION, String.valueOf(e.getMessage()));
    }
    long millisLeft = context.deadline().toEpochMilli() - clock.millis();
    return send(
        access,
        addresses,
        mail,
        Math.min(DIALOGUE_MAX.toMillis(), millisLeft / 100 * DIALOGUE_PERCENT),
        attempt);
  }

  /** A mail cannot be taken back, so it does not leave without a part that its author has meant. */
  private static void checkNames(MailParameters given) {
    for (String name : given.values().keySet()) {
      if (DESCRIPTION.parameter(name).isEmpty()) {
        throw new IllegalArgumentException(
            "the built-in smtp.send has no parameter '%s'; it has %s"
                .formatted(name, String.join(", ", DESCRIPTION.names())));
      }
    }
    DESCRIPTION.parameters().stream()
        .filter(TaskDescription.Parameter::isRequired)
        .forEach(it -> given.require(it.name()));
    if (given.text("user").isEmpty() != given.text("password").isEmpty()) {
      throw new IllegalArgumentException("a login needs both user and password");
    }
  }

  private List<InetAddress> resolve(MailServer server, boolean isFromData)
      throws UnknownHostException {
    String host = server.host();
    boolean secure = server.security() != MailServer.Security.NONE;
    return privateAllowed
            && (!isFromData || SecretHosts.lists(privateHosts, secure, host, server.port()))
        ? List.of(InetAddress.getAllByName(host))
        : PrivateAddresses.resolveAllPublic(host);
  }

  /** Returns an empty text if this machine has no name that servers accept. */
  private static String machineName() {
    try {
      String name = InetAddress.getLocalHost().getCanonicalHostName();
      boolean isOwn = !name.toLowerCase(Locale.ROOT).startsWith("localhost.");
      return isOwn && MailName.isFull(name) ? name : "";
    } catch (UnknownHostException _) {
      return "";
    }
  }

  /** Tries the addresses until one greets. Each but the last has half of the remaining time. */
  private TaskOutcome send(
      MailTransport.Access access,
      List<InetAddress> addresses,
      Mail mail,
      long dialogueMillis,
      DeliveringAttempt attempt)
      throws InterruptedException, ExecutionException {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(dialogueMillis);
    List<String> earlier = new ArrayList<>();
    attempt.reached(Delivery.NOT_SENT);
    for (InetAddress address : addresses) {
      long millisLeft = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
      boolean isLast = earlier.size() == addresses.size() - 1;
      var target = new MailTransport.Target(address, isLast ? 0 : Math.max(1, millisLeft / 2));
      Ending ending = talk(access, target, mail, millisLeft);
      if (ending == null) {
        return failure(
            TaskError.CONNECT_TIMEOUT,
            "the mail was not sent, because %s has not taken it within %d ms; check the port, and whether it needs smtps://"
                .formatted(access.server(), dialogueMillis));
      }
      if (ending.result.end() != MailTransport.End.UNAVAILABLE) {
        attempt.reached(delivery(ending));
        return outcome(access.server(), mail, ending.result, ending.committed);
      }
      earlier.add(ending.result.reason());
    }
    String reasons = String.join("; ", earlier.stream().distinct().toList());
    return outcome(
        access.server(),
        mail,
        new MailTransport.Result(MailTransport.End.UNAVAILABLE, reasons),
        false);
  }

  /** The result of a dialogue, and whether the last line of the mail may have left. */
  private record Ending(MailTransport.Result result, boolean committed) {}

  /** Returns null if the time has ended before the last line of the mail. */
  private @Nullable Ending talk(
      MailTransport.Access access, MailTransport.Target target, Mail mail, long millis)
      throws InterruptedException, ExecutionException {
    // The transport takes this permit to end the mail, or this thread takes it to prevent that.
    AtomicBoolean permit = new AtomicBoolean(true);
    CompletableFuture<MailTransport.Result> sending =
        Objects.requireNonNull(transport, "the worker has not started")
            .send(access, target, mail, () -> permit.getAndSet(false));
    try {
      return new Ending(sending.get(millis, TimeUnit.MILLISECONDS), !permit.getAndSet(false));
    } catch (TimeoutException e) {
      return permit.getAndSet(false) ? null : new Ending(sending.get(), true);
    } finally {
      permit.set(false);
      sending.cancel(false);
    }
  }

  private static TaskOutcome outcome(
      MailServer server, Mail mail, MailTransport.Result result, boolean committed) {
    String notSent = "the mail was not sent to %s: %s".formatted(server, result.reason());
    return switch (result.end()) {
      case ACCEPTED -> TaskOutcome.completed(Map.of("message_id", mail.id()));
      case UNAVAILABLE, DEFERRED -> failure(TaskError.CONNECT_FAILED, notSent);
      case REFUSED -> failure(TaskError.BAD_INPUT, notSent);
      case LOGIN_FAILED -> failure(TaskError.AUTH_FAILED, notSent + "; check user and password");
      case INSECURE, BROKEN -> {
        if (committed) {
          yield failure(
              TaskError.CONNECTION_LOST,
              "%s has not confirmed the mail, but may deliver it: %s"
                  .formatted(server, result.reason()));
        }
        yield result.end() == MailTransport.End.BROKEN
            ? failure(TaskError.CONNECT_FAILED, notSent)
            : failure(TaskError.BAD_CONNECTION, notSent + "; check server and authorities");
      }
    };
  }

  /** A mail counts as sent with its last line, without which no server takes it. */
  private static Delivery delivery(Ending ending) {
    return switch (ending.result.end()) {
      case ACCEPTED, REFUSED -> Delivery.ANSWERED;
      case UNAVAILABLE, DEFERRED -> ending.committed ? Delivery.ANSWERED : Delivery.NOT_SENT;
      case LOGIN_FAILED -> Delivery.BLOCKED;
      case INSECURE -> ending.committed ? Delivery.UNKNOWN : Delivery.BLOCKED;
      case BROKEN -> ending.committed ? Delivery.UNKNOWN : Delivery.NOT_SENT;
    };
  }

  private static TaskOutcome failure(TaskError error, String message) {
    return new TaskOutcome.Failed(error.code(), message, TaskError.isRetryable(error.code()));
  }
}
