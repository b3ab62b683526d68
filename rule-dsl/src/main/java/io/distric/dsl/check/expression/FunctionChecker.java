package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.format.Formats;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.TextFunctions;
import io.distric.dsl.value.TimeFunctions;
import io.distric.dsl.value.Value;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the arguments of a built-in function: their number, their types, and constant values. */
public record FunctionChecker(ItemDiagnostics diagnostics) {

  private static final Set<Builtin> ADDING =
      Set.of(Builtin.ADD_MONTHS, Builtin.ADD_DAYS, Builtin.ADD_WORKING_DAYS);

  /** Checks a call that is no list expression, and returns the type of its result. */
  Kind check(Expr.Call call, Builtin function, List<Kind> kinds, Scope scope) {
    List<Expr> arguments = call.arguments();
    if (arguments.stream().anyMatch(Expr.Lambda.class::isInstance)) {
      // The lambda has its own error.
      return Kind.ANY;
    }
    if (function.needsLambda()) {
      diagnostics.error(
          DiagnosticCode.LIST_EXPRESSION,
          call.span(),
          call.function() + "() takes a list and an expression for its elements",
          "write %s(items, item => item.price > 100)".formatted(call.function()));
      return Kind.of(function);
    }
    checkCount(call, function);
    for (int i = 0; i < arguments.size(); i++) {
      require(call, arguments.get(i), kinds.get(i), Kind.argumentOf(function, i));
    }
    if (arguments.size() > 1) {
      checkSecond(function, arguments.get(1));
    }
    if ((function == Builtin.PUT || function == Builtin.REMOVE)
        && arguments.size() > 1
        && kinds.get(1) != Kind.NUMBER) {
      require(call, arguments.get(1), kinds.get(1), Kind.TEXT);
    }
    if (ADDING.contains(function) && arguments.size() > 1) {
      checkAddition(call, function);
    }
    if (arguments.size() > 1) {
      checkFormat(function, arguments.stream().map(it -> defined(it, scope)).toList(), call.span());
    }
    if (function == Builtin.ADD_WORKING_DAYS && arguments.size() > 3) {
      checkHolidays(arguments.get(3), scope);
    }
    if (function.zonePosition() > 0 && function.zonePosition() < arguments.size()) {
      checkZone(arguments.get(function.zonePosition()));
      checkDayInZone(call, arguments.get(function.zonePosition()), scope);
    }
    return Kind.of(function);
  }

  /** Warns of a timestamp that means a day in UTC, and is read in another zone. */
  private void checkDayInZone(Expr.Call call, Expr zone, Scope scope) {
    if (defined(zone, scope) instanceof Expr.Literal(Value.Text(var name), _)
        && TimeFunctions.zone(name).map(ZoneId::normalized).equals(Optional.of(ZoneOffset.UTC))) {
      return;
    }
    Expr time = call.arguments().getFirst();
    Optional<String> better =
        switch (defined(time, scope)) {
          case Expr.Call today when today.function().equals("today") ->
              Optional.of(
                  "for the current day in the zone, write date(now(), %s)"
                      .formatted(ExpressionPrinter.print(zone)));
          case Expr.Literal(Value.Time constant, _) ->
              TimeFunctions.date(constant).map(day -> "write the day as a text: \"" + day + "\"");
          default -> Optional.empty();
        };
    better.ifPresent(
        hint ->
            diagnostics.doubt(
                DiagnosticCode.UTC_DAY_IN_ZONE,
                time.span(),
                "%s is midnight in UTC, so %s() can get another day in the zone %s"
                    .formatted(
                        ExpressionPrinter.shown(time),
                        call.function(),
                        ExpressionPrinter.shown(zone)),
                hint));
  }

  /** Returns the expression of a named constant, or else the argument. */
  private static Expr defined(Expr argument, Scope scope) {
    Set<String> followed = new HashSet<>();
    Expr value = argument;
    while (value instanceof Expr.Path path
        && path.segments().size() == 1
        && followed.add(path.head())) {
      value = scope.definition(path.head()).orElse(value);
    }
    return value;
  }

  private void checkCount(Expr.Call call, Builtin function) {
    int count = call.arguments().size();
    int min = function.argumentsMin();
    int max = function.argumentsMax();
    if (count < min || count > max) {
      String expected = min == max ? String.valueOf(min) : min + " to " + max;
      diagnostics.error(
          DiagnosticCode.ARGUMENT_COUNT,
          call.span(),
          "%s() takes %s %s, but this call has %d"
              .formatted(call.function(), expected, max == 1 ? "argument" : "arguments", count),
          function.takesLambda()
              ? "for a value of each element, write %s(items, item => item.price)"
                  .formatted(call.function())
              : "");
    }
  }

  /** Reports an argument that cannot have the expected type. A text can contain a time. */
  void require(Expr.Call call, Expr argument, Kind found, Kind expected) {
    if (expected == Kind.ANY
        || found.isOneOf(Kind.ANY, expected)
        || (expected == Kind.TIME && found.canEqual(expected))) {
      return;
    }
    diagnostics.error(
        DiagnosticCode.NO_SUCH_OPERATION,
        argument.span(),
        "%s() takes %s, but %s is %s"
            .formatted(
                call.function(),
                expected.words(),
                ExpressionPrinter.shown(argument),
                found.words()),
        hint(call, found, expected));
  }

  private static String hint(Expr.Call call, Kind found, Kind expected) {
    if (expected == Kind.TIME && found == Kind.NUMBER) {
      return "convert it with from_epoch_seconds() or from_epoch_millis()";
    }
    return switch (call.function()) {
      case "merge" -> "to join lists, write concat(a, b)";
      case "concat" -> "to add one element, write append(list, x); to join texts, write a + b";
      case "slice" -> expected == Kind.LIST ? "for a text, write substring(text, from, to)" : "";
      case "remove" -> expected == Kind.MAP ? "for a list, write filter(list, it => it != x)" : "";
      default -> "";
    };
  }

  /** Reports a key of {@code sort} whose type has no order. */
  void requireOrder(Expr key, Kind found) {
    if (!found.canOrder(found)) {
      diagnostics.error(
          DiagnosticCode.NO_SUCH_OPERATION,
          key.span(),
          "sort() cannot order by %s, which is %s"
              .formatted(ExpressionPrinter.shown(key), found.words()),
          "order by a number, a text or a time; for two keys, sort by the second one first");
    }
  }

  private void checkSecond(Builtin function, Expr argument) {
    if (function == Builtin.IN_NETWORK) {
      (argument instanceof Expr.ListOf list ? list.elements() : List.of(argument))
          .forEach(this::checkNetwork);
    }
    if (function == Builtin.CHUNK
        && argument instanceof Expr.Literal(Value.Num size, var at)
        && !Functions.isChunkSize(size)) {
      diagnostics.error(
          DiagnosticCode.BAD_ARGUMENT,
          at,
          "chunk() cannot make parts of " + size.value().toPlainString() + " elements",
          "write a whole number of at least 1");
    }
    if (!(argument instanceof Expr.Literal(Value.Text(String text), var span))) {
      return;
    }
    if ((function == Builtin.SPLIT || function == Builtin.REPLACE)
        && !TextFunctions.isSearchable(text)) {
      diagnostics.error(
          DiagnosticCode.BAD_ARGUMENT,
          span,
          "the text to search for has " + text.length() + " characters",
          "write a text of 1 to " + TextFunctions.SEARCH_CHARS_MAX + " characters");
    }
  }

  private void checkFormat(Builtin function, List<Expr> arguments, Span at) {
    Value second = arguments.get(1) instanceof Expr.Literal(var value, _) ? value : Value.Null.NULL;
    boolean pads = function == Builtin.PAD_LEFT || function == Builtin.PAD_RIGHT;
    int max = pads ? Formats.LENGTH_MAX : Arithmetic.DIGITS_MAX;
    if ((pads || function == Builtin.FORMAT_NUMBER)
        && second instanceof Value.Num
        && TextFunctions.count(second, max) < 0) {
      diagnostics.error(
          DiagnosticCode.BAD_ARGUMENT,
          at,
          ExpressionPrinter.shown(arguments.get(1)) + " is no number of characters",
          "write a whole number from 0 to " + max);
    }
    if (pads
        && arguments.getLast() instanceof Expr.Literal(Value.Text(var filler), _)
        && Formats.padding("", 0, filler).isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_ARGUMENT,
          at,
          "the filler is not one character",
          "write \"0\" or \" \"");
    }
    if (function == Builtin.FORMAT_TIME && second instanceof Value.Text(var pattern)) {
      Formats.timeFault(pattern)
          .ifPresent(
              fault ->
                  diagnostics.error(
                      DiagnosticCode.BAD_ARGUMENT,
                      at,
                      "the pattern " + fault,
                      "write one such as \"yyyy-MM-dd HH:mm:ss\", with other letters in ' '"));
    }
  }

  private void checkAddition(Expr.Call call, Builtin function) {
    List<Expr> arguments = call.arguments();
    if (arguments.get(1) instanceof Expr.Literal(Value.Num(var count), var at)) {
      boolean months = function == Builtin.ADD_MONTHS;
      if (count.stripTrailingZeros().scale() > 0) {
        diagnostics.error(
            DiagnosticCode.BAD_ARGUMENT,
            at,
            "%s() takes a whole number of %s, but this is %s"
                .formatted(call.function(), months ? "months" : "days", count.toPlainString()),
            "add the rest as a duration, such as + " + (months ? "15d" : "12h"));
      } else if (function == Builtin.ADD_WORKING_DAYS
          && count.abs().doubleValue() > TimeFunctions.WORKING_DAYS_MAX) {
        diagnostics.error(
            DiagnosticCode.BAD_ARGUMENT,
            at,
            "add_working_days() counts at most " + TimeFunctions.WORKING_DAYS_MAX + " days",
            "use add_days() or add_months() for longer times");
      }
    }
  }

  /**
   * Checks that each literal holiday is a date, also in the constants that the argument uses.
   * Reports errors at the argument, because a constant can be declared in another file.
   */
  private void checkHolidays(Expr argument, Scope scope) {
    Set<String> followed = new HashSet<>();
    Deque<Expr> pending = new ArrayDeque<>(List.of(argument));
    while (!pending.isEmpty()) {
      switch (pending.removeFirst()) {
        case Expr.ListOf list -> pending.addAll(list.elements());
        case Expr.Call call when call.function().equals("concat") ->
            pending.addAll(call.arguments());
        case Expr.Path path when path.segments().size() == 1 && followed.add(path.head()) ->
            scope.definition(path.head()).ifPresent(pending::add);
        case Expr other -> checkHoliday(other, argument.span());
      }
    }
  }

  private void checkHoliday(Expr holiday, Span at) {
    if (holiday instanceof Expr.Literal(var value, _) && TimeFunctions.date(value).isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_ARGUMENT,
          at,
          "the holiday " + ExpressionPrinter.shown(holiday) + " is no date",
          "write it as \"2027-03-26\"");
    }
  }

  private void checkZone(Expr argument) {
    if (argument instanceof Expr.Literal(Value.Text(String text), var span)
        && TimeFunctions.zone(text).isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_ZONE, span, "there is no time zone '" + text + "'", zoneHint(text));
    }
  }

  /** Reports a literal text that is no IP network. */
  void checkNetwork(Expr expr) {
    if (expr instanceof Expr.Literal(Value.Text(String text), var span)
        && Network.parse(text) == null) {
      diagnostics.error(
          DiagnosticCode.BAD_NETWORK,
          span,
          ExpressionPrinter.shown(expr) + " is no IP network",
          "write an address and the length of its prefix, as in \"10.0.0.0/8\"");
    }
  }

  public static String zoneHint(String unknown) {
    // An abbreviation with similar letters is in another part of the world.
    if (unknown.matches("[A-Za-z]{2,5}")
        && ZoneId.getAvailableZoneIds().stream().noneMatch(unknown::equalsIgnoreCase)) {
      return "write a region and a city instead of an abbreviation, such as America/New_York or"
          + " Europe/Berlin, or write UTC";
    }
    return Suggestion.nearest(unknown, ZoneId.getAvailableZoneIds())
        .map(FixHint.MEANT::of)
        .orElse("write a name such as Europe/Berlin or UTC");
  }

  /** Reports a call of {@code clock()} that belongs to no step. */
  static void checkClock(Expr.Call call, Scope scope, ItemDiagnostics diagnostics) {
    if (!scope.hasClock()) {
      diagnostics.error(
          DiagnosticCode.UNKNOWN_FUNCTION,
          call.span(),
          "only the steps and the output of a workflow can call clock()",
          "write now() for the time of the message");
    }
  }
}
