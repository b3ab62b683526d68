package io.distric.verticle.cli.work;

import io.distric.client.DeadLetters;
import io.distric.client.IncompleteException;
import io.distric.client.model.DeadLetter;
import io.distric.client.model.DeadLetterCause;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;

/** The verbs of {@code distric dead-letter} for signals, cancellations, starts and input. */
public record DeadRequestVerbs(DeadLetters letters, Terminal terminal, OutputOption output) {

  /** Their ids are UUIDs of version 7, and those of instances are not. */
  private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}-\\p{XDigit}{4}-7.{21}");

  public static boolean isId(String id) {
    return ID.matcher(id).matches();
  }

  public void printCauses(List<DeadLetterCause.OfRequests> causes) {
    new ItemList(
            "kind",
            "workflow_id",
            "rule_id",
            "signal",
            "client",
            "error_code",
            "count",
            "last_failed_at",
            "message")
        .print(terminal, output, causes);
  }

  public void printList(DeadLetters.Filter filter) {
    new ItemList(
            "id", "kind", "workflow_id", "business_key", "signal", "client", "failed_at", "error")
        .print(terminal, output, letters.requests(filter).pageSize(1000));
  }

  /** Prints one with its whole content. */
  public void printWhole(String id) {
    JsonObject whole = AnswerJson.of(letters.request(id));
    terminal.print(output.json() ? whole.encode() : whole.encodePrettily());
  }

  /** Returns the ids that match, the oldest first. */
  public List<String> matching(DeadLetters.Filter filter) {
    return letters.requests(filter.where("oldest_first", "true")).pageSize(1000).stream()
        .map(DeadLetter.Request::id)
        .toList();
  }

  /** Delivers or discards some, and prints the results. Returns whether one was refused. */
  public boolean change(List<String> ids, boolean delivers) {
    List<DeadLetter.Result> results;
    try {
      results = delivers ? letters.deliverRequests(ids) : letters.discardRequests(ids);
    } catch (IncompleteException incomplete) {
      results = incomplete.items(DeadLetter.Result::new);
    }
    return print(results);
  }

  /** Prints the results that a delivery would have. Returns whether one would be refused. */
  public boolean previewDelivery(List<String> ids) {
    return print(letters.previewDelivery(ids));
  }

  private boolean print(List<DeadLetter.Result> results) {
    for (DeadLetter.Result result : results) {
      String why = result.error().map(error -> ": " + error.message()).orElse("");
      terminal.print(
          output.json()
              ? AnswerJson.of(result).encode()
              : result.id() + " " + result.status() + why);
    }
    return results.stream().anyMatch(it -> it.error().isPresent());
  }
}
