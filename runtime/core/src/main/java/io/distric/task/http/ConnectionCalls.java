package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.secret.SecretHosts;
import io.distric.security.ClientTls;
import io.distric.task.PlainJson;
import io.distric.task.http.HttpAccess.Confined;
import java.io.IOException;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Runs HTTP tasks with the settings of their connections. Thread-safe. */
public final class ConnectionCalls {

  private static final String AUTHORIZATION = "Authorization";
  private static final int CONTEXTS_MAX = 64;

  /** The time that is kept for the report of an attempt without a token, or a fifth of its time. */
  private static final long REPORT_MILLIS = 2000;

  private final SecretHosts hosts;
  private final AccessTokens tokens = new AccessTokens(System::nanoTime);

  /** By the texts of the certificates. The most recently used context is the last. */
  private final LinkedHashMap<List<String>, SSLContext> contexts =
      new LinkedHashMap<>(16, 0.75f, true);

  public ConnectionCalls(SecretHosts hosts) {
    this.hosts = hosts;
  }

  /**
   * Runs an attempt that has passed {@link SecretDestinations}.
   *
   * @param input its input with the values of the secrets
   * @param task runs an assignment without references
   */
  public Command run(
      Assignment assignment,
      Map<String, Object> input,
      ConnectionSettings connection,
      AttemptSecrets used,
      BiFunction<Assignment, HttpAccess, Command> task)
      throws UnresolvedException, InterruptedException {
    Call call = new Call(assignment, input, connection, used, tls(connection), hosts, task);
    return connection.auth("type").equals("oauth2")
        ? withToken(call)
        : call.send(credentials(connection, used));
  }

  /** Returns the headers of an authentication that needs no access token. */
  public static Map<String, String> credentials(ConnectionSettings connection, AttemptSecrets used)
      throws UnresolvedException {
    return switch (connection.auth("type")) {
      case "" -> Map.of();
      case "bearer" -> Map.of(AUTHORIZATION, "Bearer " + connection.auth("token"));
      case "header" -> Map.of(connection.auth("name"), connection.auth("value"));
      case "basic" ->
          Map.of(AUTHORIZATION, basic(connection.auth("user"), connection.auth("password"), used));
      default -> throw connection.unusable("this worker does not know its auth; upgrade it");
    };
  }

  /** Returns the value of the header for basic authentication, and hides it. */
  static String basic(String user, String password, AttemptSecrets used) {
    String encoded = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    used.hide(encoded);
    return "Basic " + encoded;
  }

  private Command withToken(Call call) throws UnresolvedException, InterruptedException {
    // No token is requested for a request that cannot be sent.
    var _ = call.connection.url(call.input.get(TaskConnection.PATH));
    TokenRequest request = new TokenRequest(call.connection, call.used);
    if (HttpAddress.parse(call.connection.auth("token_url")) == null) {
      throw call.connection.unusable("its token_url must begin with http:// or https://");
    }
    Login login = new Login(call, request);
    AccessTokens.Found token;
    try {
      token = login.token("");
    } catch (UnresolvedException e) {
      return login.failure(e);
    }
    Command report = call.send(token.value());
    boolean forbidden = failedWith(report, "http_403");
    boolean revoked =
        failedWith(report, "http_401")
            || (forbidden && tokens.mayBeWithdrawn(request.key(), token.value()));
    if (!token.cached() || !revoked) {
      return report;
    }
    // The server may have revoked the token early, and has not processed the request.
    String next;
    try {
      next = login.token(token.value()).value();
    } catch (UnresolvedException e) {
      return afterRevokedToken(login.failure(e));
    }
    Command repeated = call.send(next);
    if (forbidden && failedWith(repeated, "http_403")) {
      tokens.denied(request.key(), next);
    }
    return repeated instanceof Command.FailTask failed ? afterRevokedToken(failed) : repeated;
  }

  /** An attempt that has written a request is never reported as not sent. */
  private static Command afterRevokedToken(Command.FailTask failed) {
    return switch (failed.delivery()) {
      case NOT_SENT -> failed.withDelivery(Delivery.NOT_RESENT);
      case BLOCKED -> failed.withDelivery(Delivery.ANSWERED);
      case UNREPORTED, NOT_RESENT, UNKNOWN, ANSWERED -> failed;
    };
  }

  /** Gets the tokens of one attempt. Confined to its thread. */
  private final class Login {
    private final Call call;
    private final TokenRequest request;
    private long retryAfterMillis;

    Login(Call call, TokenRequest request) {
      this.call = call;
      this.request = request;
    }

    /** Gives up before the time limit of the attempt, which would leave its effect unknown. */
    AccessTokens.Found token(String refused) throws UnresolvedException, InterruptedException {
      long now = Instant.now().toEpochMilli();
      long left = call.assignment.deadline() - now;
      long millis = left - Math.min(left / 5, REPORT_MILLIS);
      return tokens
          .get(request.key(), () -> requestToken(now + millis), refused, millis)
          .orElseThrow(request::late);
    }

    private AccessTokens.Token requestToken(long deadline) throws UnresolvedException {
      Command report = call.requestToken(request.input(), deadline);
      retryAfterMillis = report instanceof Command.FailTask failed ? failed.retryAfterMillis() : 0;
      return request.read(report);
    }

    Command.FailTask failure(UnresolvedException cause) {
      boolean canPass = cause.error() == TaskError.CONNECT_FAILED;
      Assignment task = call.assignment;
      String code = TaskError.AUTH_FAILED.code();
      String message = String.valueOf(cause.getMessage());
      return new Command.FailTask(
              task.task(), task.attempt(), code, code, message, true, retryAfterMillis, "")
          .withDelivery(canPass ? Delivery.NOT_SENT : Delivery.BLOCKED);
    }
  }

  private static boolean failedWith(Command report, String exactCode) {
    return report instanceof Command.FailTask failed && failed.exactCode().equals(exactCode);
  }

  private @Nullable SSLContext tls(ConnectionSettings connection) throws UnresolvedException {
    List<String> pem =
        List.of(
            connection.text("authorities"),
            connection.text("certificate"),
            connection.text("private_key"));
    if (pem.stream().allMatch(String::isEmpty)) {
      return null;
    }
    try {
      return context(pem);
    } catch (IOException e) {
      throw connection.unusable(String.valueOf(e.getMessage()));
    }
  }

  private synchronized SSLContext context(List<String> pem) throws IOException {
    SSLContext context = contexts.get(pem);
    if (context == null) {
      context = ClientTls.of(pem.get(0), pem.get(1), pem.get(2));
      contexts.put(pem, context);
      if (contexts.size() > CONTEXTS_MAX) {
        contexts.pollFirstEntry();
      }
    }
    return context;
  }

  /** The requests of one attempt. */
  private record Call(
      Assignment assignment,
      Map<String, Object> input,
      ConnectionSettings connection,
      AttemptSecrets used,
      @Nullable SSLContext tls,
      SecretHosts hosts,
      BiFunction<Assignment, HttpAccess, Command> task) {

    Command send(String token) throws UnresolvedException {
      used.hide(token);
      return send(Map.of(AUTHORIZATION, "Bearer " + token));
    }

    Command send(Map<String, String> credentials) throws UnresolvedException {
      byte[] request = PlainJson.write(connection.request(input, credentials));
      return run(
          assignment.with(assignment.deadline(), request, assignment.references().resolved()),
          new HttpAccess(
              used.mask(), used.names(), hosts, tls, Confined.of(assignment), used.links(false)));
    }

    Command requestToken(Map<String, Object> request, long deadline) {
      return run(
          new Assignment(
              assignment.partition(),
              assignment.task(),
              assignment.instance(),
              assignment.step(),
              "http.post",
              assignment.attempt(),
              assignment.worker(),
              assignment.session(),
              deadline,
              // With the key of the task, a server could repeat an expired token.
              UUID.randomUUID().toString(),
              PlainJson.write(request),
              false,
              false,
              assignment.trace(),
              TaskReferences.NONE,
              null,
              false),
          new HttpAccess(
              used.mask(), connection.tokenSecrets(), hosts, tls, Confined.REQUEST, LinkSeal.NONE));
    }

    private Command run(Assignment request, HttpAccess access) {
      long limit = connection.timeoutMillis();
      long now = Instant.now().toEpochMilli();
      if (limit <= 0 || limit >= request.deadline() - now) {
        return task.apply(request, access);
      }
      return task.apply(request.with(now + limit, request.input(), request.references()), access);
    }
  }
}
