package io.distric.dsl.expand;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the connections of a model to the settings that workers get. */
public final class Connections {

  /** The form of {@code auth} that has named arguments. */
  public static final String OAUTH2 = "oauth2";

  /** The argument of {@code oauth2} with further fields for the request of a token. */
  public static final String OAUTH2_PARAMETERS = "parameters";

  /** The other forms of {@code auth}, with the names of their arguments. */
  public static final Map<String, List<String>> AUTH =
      Map.of(
          "bearer", List.of("token"),
          "basic", List.of("user", "password"),
          "header", List.of("name", "value"));

  private final Map<String, Value> constants = new TreeMap<>();

  public Connections(Model model) {
    for (Expr.Entry constant : model.constants()) {
      if (constant.value() instanceof Expr.Literal literal) {
        constants.put(constant.key(), literal.value());
      }
    }
  }

  /** Replaces the names of constants whose value is a literal by this value. */
  public Expr withConstants(Expr expr) {
    if (expr instanceof Expr.Call call && call.function().equals(SecretCalls.FUNCTION)) {
      return expr;
    }
    Value value =
        expr instanceof Expr.Path path && path.segments().size() == 1
            ? constants.get(path.head())
            : null;
    return value == null
        ? ExpressionRewriter.parts(expr, this::withConstants)
        : new Expr.Literal(value, expr.span());
  }

  /** Returns the setting {@code fail_if} with the values of constants. */
  public Optional<Expr> failIf(Configured connection) {
    return connection.find(SettingWord.FAIL_IF).map(this::withConstantsBesideResult);
  }

  private Expr withConstantsBesideResult(Expr expr) {
    return expr instanceof Expr.Path path && !path.head().equals(FailIf.RESULT)
        ? withConstants(expr)
        : ExpressionRewriter.parts(expr, this::withConstantsBesideResult);
  }

  /** Returns the fields of the JSON object for a checked connection. They can contain secrets. */
  public List<Expr.Entry> settings(Configured connection) {
    List<Expr.Entry> fields = new ArrayList<>();
    for (Configured.Setting setting : connection.settings()) {
      if (setting.word() == SettingWord.RATE
          || setting.word() == SettingWord.RUNNING
          || setting.word() == SettingWord.FAIL_IF) {
        // Coordinators enforce these, see ConnectionLimit and failIf.
        continue;
      }
      Expr value = withConstants(setting.value());
      if (value instanceof Expr.Literal(Value.Length(var length), var span)) {
        Value millis = Value.Num.of(length.toMillis());
        fields.add(new Expr.Entry("timeout_millis", new Expr.Literal(millis, span)));
      } else if (setting.word() == SettingWord.AUTH && value instanceof Expr.Call call) {
        List<Expr.Entry> auth = new ArrayList<>();
        auth.add(
            new Expr.Entry("type", new Expr.Literal(new Value.Text(call.function()), call.span())));
        auth.addAll(arguments(call).orElse(List.of()));
        fields.add(new Expr.Entry("auth", new Expr.MapOf(auth, call.span())));
      } else {
        fields.add(new Expr.Entry(setting.word().word(), value));
      }
    }
    return fields;
  }

  /** Returns the arguments of {@code auth} by name; empty if the call has no valid form. */
  public static Optional<List<Expr.Entry>> arguments(Expr.Call auth) {
    List<Expr> given = auth.arguments();
    if (auth.function().equals(OAUTH2)) {
      return given.size() == 1 && given.getFirst() instanceof Expr.MapOf named
          ? Optional.of(named.entries())
          : Optional.empty();
    }
    List<String> names = AUTH.get(auth.function());
    if (names == null || names.size() != given.size()) {
      return Optional.empty();
    }
    List<Expr.Entry> arguments = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      arguments.add(new Expr.Entry(names.get(i), given.get(i)));
    }
    return Optional.of(arguments);
  }
}
