package io.distric.verticle.cli.client;

import io.distric.api.ProblemCode;
import io.distric.client.CallInterruptedException;
import io.distric.client.DistricException;
import io.distric.client.IncompleteException;
import io.distric.client.InstanceFailedException;
import io.distric.client.InvalidRequestException;
import io.distric.client.ProblemException;
import io.distric.client.UnreachableException;
import io.distric.client.WaitTimeoutException;
import io.distric.client.json.JsonMap;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import java.net.http.WebSocketHandshakeException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Gives the errors of the Java client an exit code, and advice that names the options. */
public final class ClientErrors {

  private ClientErrors() {}

  public static CliException of(DistricException failed) {
    String message = String.valueOf(failed.getMessage());
    return switch (failed) {
      case ProblemException refused ->
          CliException.withDiagnostics(
              message,
              ExitCode.ofStatus(refused.status()),
              refused.problem().diagnostics().stream().map(AnswerJson::of).toList());
      case UnreachableException lost -> unreachable(lost);
      case InvalidRequestException _ -> CliException.usage(message);
      case WaitTimeoutException _ -> CliException.of(ProblemCode.TIMED_OUT, message);
      case IncompleteException _ ->
          CliException.withDiagnostics(message, ExitCode.FAILED, List.of());
      case InstanceFailedException _, CallInterruptedException _ ->
          CliException.of(ProblemCode.INTERNAL, message);
    };
  }

  /** Returns an answer also if it is incomplete, for a command that prints it and then fails. */
  static <T> List<T> evenIfIncomplete(Supplier<List<T>> call, Function<JsonMap, T> view) {
    try {
      return call.get();
    } catch (IncompleteException incomplete) {
      return incomplete.items(view);
    }
  }

  /** Does the same for an answer that is one object. */
  static <T> T oneEvenIfIncomplete(Supplier<T> call, Function<JsonMap, T> view) {
    return evenIfIncomplete(() -> List.of(call.get()), view).getFirst();
  }

  /** Like {@link #of}, but each end of an event stream has the code of an unreachable node. */
  public static CliException ofStream(DistricException failed) {
    if (!(failed instanceof ProblemException refused)) {
      return of(failed);
    }
    return CliException.of(
        ProblemCode.UNREACHABLE,
        refused.getCause() instanceof WebSocketHandshakeException
            ? "cannot open the event stream %s: HTTP status %d; %s"
                .formatted(refused.url(), refused.status(), advice(refused.status()))
            : refused.problem().detail());
  }

  private static CliException unreachable(UnreachableException lost) {
    String advice =
        switch (lost.kind()) {
          case NO_RESPONSE -> "; " + advice(lost.getCause());
          case NOT_A_NODE -> "; check --url";
          case STREAM_NOT_OPENED ->
              "; " + (lost.status() == 0 ? advice(lost.getCause()) : advice(lost.status()));
          case STREAM_LOST -> "";
        };
    boolean refused = lost.kind() == UnreachableException.Kind.NOT_A_NODE && lost.status() >= 400;
    return CliException.of(
        ProblemCode.UNREACHABLE,
        lost.getMessage() + advice,
        refused ? ExitCode.ofStatus(lost.status()) : ExitCode.UNAVAILABLE);
  }

  private static String advice(int status) {
    return status < 500 ? "check --url and --key" : "repeat the command later";
  }

  private static String advice(@Nullable Throwable cause) {
    return cause instanceof SSLException
        ? "if the certificate of the node is not trusted, add --authorities FILE with the"
            + " authority that signed it; if the port has no TLS, use http:// in --url"
        : "check that the node runs, or set --url";
  }
}
