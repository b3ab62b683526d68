package io.distric.dsl.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A text in the parameters of a built-in task in which the engine escapes or refuses values.
 *
 * @param name the name of the parameter, or of the header
 */
public record TaskText(String name, Expr expr, TextFormat format) {

  /** Stands for a content type that is computed. */
  public static final String UNKNOWN_TYPE = "?";

  /** Whether a task type is one of those that send an HTTP request. */
  public static boolean isHttp(String type) {
    return TaskConnection.isSupportedBy(type) || type.equals("notify.webhook");
  }

  /** Returns these texts of a task. */
  public static List<TaskText> of(String type, List<Expr.Entry> params) {
    List<TaskText> texts = new ArrayList<>();
    String address = TaskConnection.of(type, params).isPresent() ? TaskConnection.PATH : "url";
    boolean isMail = type.equals(TaskDescriptions.SMTP_SEND);
    boolean sendsHtml =
        TaskConnection.isSupportedBy(type) && contentType(params).orElse("").contains("html");
    for (Expr.Entry param : params) {
      String name = param.key();
      if ((isHttp(type) && name.equals(address)) || (isMail && name.equals("server"))) {
        texts.add(new TaskText(name, param.value(), TextFormat.URL));
      } else if ((sendsHtml && name.equals("body")) || (isMail && name.equals("html"))) {
        texts.add(new TaskText(name, param.value(), TextFormat.HTML));
      } else if (type.equals("mqtt.send") && name.equals("topic")) {
        texts.add(new TaskText(name, param.value(), TextFormat.MQTT_TOPIC));
      } else if (type.equals("kafka.send") && name.equals("topic")) {
        texts.add(new TaskText(name, param.value(), TextFormat.KAFKA_TOPIC));
      } else if (isHttp(type)
          && name.equals("headers")
          && param.value() instanceof Expr.MapOf map) {
        map.entries()
            .forEach(it -> texts.add(new TaskText(it.key(), it.value(), TextFormat.HEADER)));
      }
    }
    return texts;
  }

  /** Returns the header {@code Content-Type} in lower case; empty if it is certainly not set. */
  public static Optional<String> contentType(List<Expr.Entry> params) {
    return switch (TaskConnection.find(params, "headers").orElse(null)) {
      case null -> Optional.empty();
      case Expr.MapOf headers ->
          headers.entries().stream()
              .filter(it -> it.key().equalsIgnoreCase("Content-Type"))
              .map(it -> typeIn(it.value()))
              .findFirst();
      default -> Optional.of(UNKNOWN_TYPE);
    };
  }

  /** Returns the content type that an expression names, in lower case. */
  public static String typeIn(Expr value) {
    return value instanceof Expr.Literal(Value.Text(String text), _)
        ? text.toLowerCase(Locale.ROOT)
        : UNKNOWN_TYPE;
  }
}
