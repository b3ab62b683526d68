package io.distric.dsl.expand;

import io.distric.dsl.ast.Endpoint.Scheme;
import io.distric.dsl.ast.Endpoint.Signature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * The options in {@code with} that a task itself reads. {@code notify.webhook} needs them, because
 * its parameters are its body.
 */
public final class TaskSettings {

  /** Key of the map with these options in the input of the task. */
  public static final String KEY = "$with";

  /** The option that signs a request. */
  public static final String SIGN = "sign";

  /** The option with the statuses or exit codes with which the task completes. */
  public static final String OK = "ok";

  /** The highest exit code of a command. */
  public static final int EXIT_CODE_MAX = 255;

  private TaskSettings() {}

  /** Returns the options that a task of a type reads. */
  public static List<Expr.Entry> of(String type, Options options) {
    return options.more().stream().filter(option -> reads(type, option.key())).toList();
  }

  /** Returns whether tasks of a type read an option. */
  public static boolean reads(String type, String option) {
    return TaskDescriptions.of(type).filter(task -> task.hasOption(option)).isPresent()
        || (option.equals(OK) && !type.isEmpty() && TaskDescriptions.canBeCommand(type));
  }

  /** Returns whether a task accepts exit codes, and so must be a command. */
  public static boolean acceptsExitCodes(String type, Options options) {
    return TaskDescriptions.canBeCommand(type) && !of(type, options).isEmpty();
  }

  /** Returns the parameters of a valid task, followed by its settings if it has any. */
  public static List<Expr.Entry> addTo(List<Expr.Entry> params, String type, Options options) {
    List<Expr.Entry> settings = of(type, options).stream().map(TaskSettings::asValue).toList();
    if (settings.isEmpty()) {
      return params;
    }
    List<Expr.Entry> all = new ArrayList<>(params);
    all.add(new Expr.Entry(KEY, new Expr.MapOf(settings, Span.NONE)));
    return all;
  }

  /** A scheme is no function, so its call becomes a map that describes the signature. */
  private static Expr.Entry asValue(Expr.Entry option) {
    if (!option.key().equals(SIGN) || !(option.value() instanceof Expr.Call call)) {
      return option;
    }
    Signature form = EndpointSettings.signature(Scheme.find(call.function()).orElseThrow(), call);
    List<Expr.Entry> fields =
        List.of(
            field("scheme", new Value.Text(form.scheme().word())),
            field("header", new Value.Text(form.header())),
            field("prefix", new Value.Text(form.prefix())),
            field("base64", Value.Bool.of(form.base64())),
            new Expr.Entry("secret", call.arguments().getFirst()));
    return new Expr.Entry(SIGN, new Expr.MapOf(fields, call.span()));
  }

  private static Expr.Entry field(String name, Value value) {
    return new Expr.Entry(name, new Expr.Literal(value, Span.NONE));
  }
}
