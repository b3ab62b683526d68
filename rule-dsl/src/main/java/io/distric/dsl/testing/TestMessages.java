package io.distric.dsl.testing;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Test;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.FixedRows;
import io.distric.dsl.window.LiveRows;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/** Confined to one thread. Evaluates the messages of one test, with its windows and rows. */
final class TestMessages {

  /** Client name of the messages without {@code from}. */
  private static final String CLIENT = "test";

  private final Model model;
  private final Matcher matcher;
  private final TestExpressions expressions;
  private final LocalWindows windows = new LocalWindows();
  private final Map<String, Value.Fields> tables = new HashMap<>();
  private LongFunction<LiveRows> liveRows;
  private boolean wasCounted;

  TestMessages(Model model, Matcher matcher, Test test, TestExpressions expressions) {
    this.model = model;
    this.matcher = matcher;
    this.expressions = expressions;
    for (Table table : model.tables().stream().filter(Table::live).toList()) {
      tables.put(table.name(), TableRows.byKey(table.withRows(test.rowsOf(table.name()))));
    }
    LiveRows first = new FixedRows(tables);
    this.liveRows = _ -> first;
  }

  /** Returns the rows with which a live table begins. */
  Collection<Value> rows(String table) {
    return tables.getOrDefault(table, TestExpressions.EMPTY).fields().values();
  }

  void setRows(LongFunction<LiveRows> rows) {
    liveRows = rows;
  }

  /** Counts a message once, and evaluates the rules for it. */
  Observation send(byte[] message, Optional<String> type, Sender sender, long now)
      throws MalformedMessage {
    LinkedHashMap<String, Value> values = new LinkedHashMap<>();
    if (!matcher.windows().isEmpty()) {
      // The conditions of the test can read keys that no rule reads.
      Matcher own = expressions.matcher();
      values.putAll(windows.peek(own, read(own, message, type, sender, now), now).fields());
      windows
          .count(matcher, read(matcher, message, type, sender, now), now)
          .fields()
          .forEach((name, counted) -> values.merge(name, counted, TestMessages::joined));
    }
    Facts facts = new Facts(new Value.Fields(values), liveRows.apply(now));
    Matches matches = matcher.newMatches();
    Observation seen =
        Observation.of(matcher, message, type, sender, now, facts, matches, List.of());
    if (seen.refusal().isPresent()) {
      windows.refuse();
    }
    wasCounted = windows.wasCounted();
    windows.uncount(matches.uncounts());
    return seen;
  }

  /** Returns whether a window has counted the last message. */
  boolean wasCounted() {
    return wasCounted;
  }

  /** The conditions can also read derived values that no rule reads. */
  private static Value joined(Value ofConditions, Value ofRules) {
    LinkedHashMap<String, Value> all = new LinkedHashMap<>(((Value.Fields) ofRules).fields());
    ((Value.Fields) ofConditions).fields().forEach(all::putIfAbsent);
    return new Value.Fields(all);
  }

  /** Evaluates a request that passes no rule of the model, but the given ones. */
  Observation direct(List<Rule> rules, byte[] data, Sender sender, long now)
      throws MalformedMessage {
    Facts facts = new Facts(new Value.Fields(new LinkedHashMap<>()), liveRows.apply(now));
    return Observation.of(expressions.compile(rules), data, Optional.empty(), sender, now, facts);
  }

  private static MessageView read(
      Matcher reader, byte[] message, Optional<String> type, Sender sender, long now)
      throws MalformedMessage {
    MessageView view = reader.newView();
    view.readJson(message, 0, message.length, now, type.orElse(null));
    view.setSender(sender);
    return view;
  }

  Sender sender(Test.Given given) {
    String from = given.endpoint().orElse(null);
    if (from == null) {
      List<String> roles = new ArrayList<>(given.roles());
      boolean isStart = given.direct().orElse(null) instanceof Test.Direct.Start;
      if (given.sender().isEmpty() && !(isStart && given.refused())) {
        roles.add(Sender.UNNAMED);
      }
      return new Sender(given.sender().orElse(CLIENT), roles);
    }
    return from.equals(Sender.WORKFLOWS)
        ? new Sender(from, List.of())
        : EndpointSettings.withDeclaredRoles(Sender.ofEndpoint(from), model);
  }
}
