package io.distric.dsl.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.task.TaskDescriptions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The texts with which the address of a server can begin, each up to the end of its host at least.
 *
 * @param beginnings a text ends with {@link #DATA} where a value follows that nobody has written
 */
public record ServerText(List<String> beginnings) {
  private static final String DATA = "\0";

  /** Further beginnings count as data. */
  private static final int BEGINNINGS_MAX = 1000;

  private static final Pattern WHOLE_HOST = Pattern.compile("(\\w+://)?+[^/?#]*+(?<=[^:])[/?#]");
  private static final Pattern ORIGIN = Pattern.compile("\\w+://[^/?#\0]++");

  /** Returns the parameter that names the server of an HTTP or mail task without a connection. */
  public static Optional<Expr> parameter(String type, List<Expr.Entry> params) {
    if (type.equals(TaskDescriptions.SMTP_SEND)) {
      return TaskConnection.find(params, "server");
    }
    return TaskText.isHttp(type) && TaskConnection.of(type, params).isEmpty()
        ? TaskConnection.find(params, "url")
        : Optional.empty();
  }

  /** Reads an address, and takes each value in it as data. */
  public static ServerText of(TextReader reader, Expr address) {
    return of(reader, address, _ -> List.of());
  }

  /**
   * Reads an address.
   *
   * @param known returns the written beginnings that a value can have
   */
  public static ServerText of(TextReader reader, Expr address, Function<Expr, List<String>> known) {
    return new ServerText(new Walk(reader, known).append(List.of(""), reader.text(address)));
  }

  /** Whether a value stands before the end of the host. */
  public boolean hasData() {
    return beginnings.stream().anyMatch(it -> it.endsWith(DATA));
  }

  /** Returns the {@link #origin} of each address that is written. */
  public List<String> origins() {
    return beginnings.stream()
        .map(ServerText::origin)
        .filter(it -> !it.isEmpty() && !it.contains(SecretCalls.HIDDEN))
        .distinct()
        .toList();
  }

  /** Returns the scheme, host and port of an address; empty if it has none. */
  public static String origin(String address) {
    Matcher origin = ORIGIN.matcher(address.strip());
    return origin.lookingAt()
        ? origin
            .group()
            .toLowerCase(Locale.ROOT)
            .replaceFirst("^(http:.*):80$|^(https:.*):443$", "$1$2")
        : "";
  }

  private record Walk(TextReader reader, Function<Expr, List<String>> known) {
    List<String> append(List<String> before, TextPart part) {
      if (before.stream().allMatch(Walk::isComplete)) {
        return before;
      }
      return switch (part) {
        case TextPart.Written(var expr, _) -> join(before, reader.texts(expr));
        case TextPart.Inserted value -> join(before, texts(value.meant()));
        case TextPart.Joined _ -> join(before, List.of(DATA));
        case TextPart.Choice(_, var then, var otherwise) ->
            limited(Stream.of(then, otherwise).flatMap(it -> append(before, it).stream()));
        case TextPart.Sequence(var parts) -> {
          List<String> texts = before;
          for (TextPart next : parts) {
            texts = append(texts, next);
          }
          yield texts;
        }
      };
    }

    private List<String> texts(Expr value) {
      if (value instanceof Expr.Call call && call.function().equals(TextReader.RAW)) {
        return of(reader, call.arguments().getFirst(), known).beginnings;
      }
      return Stream.concat(Stream.of(DATA), known.apply(value).stream()).toList();
    }

    private static List<String> join(List<String> before, List<String> texts) {
      return limited(
          before.stream()
              .flatMap(it -> isComplete(it) ? Stream.of(it) : texts.stream().map(it::concat)));
    }

    private static List<String> limited(Stream<String> texts) {
      List<String> kept = texts.distinct().limit(BEGINNINGS_MAX).toList();
      return kept.size() < BEGINNINGS_MAX
          ? kept
          : Stream.concat(Stream.of(DATA), kept.stream()).toList();
    }

    private static boolean isComplete(String text) {
      return text.endsWith(DATA) || WHOLE_HOST.matcher(text).lookingAt();
    }
  }
}
