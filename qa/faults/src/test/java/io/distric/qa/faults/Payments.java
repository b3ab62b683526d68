package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;

/** Payments with one card, whose replies and workflow results show the count of a window. */
record Payments(ClusterRequests requests) {

  static final String RULES =
      """
      window per_card { key card  over 1h  sum spent: amount }
      rule counted {
        when card is present
        reply { count: per_card.count, spent: per_card.spent }
        run settle { count: per_card.count }
      }
      workflow settle {
        task book: core.echo { count: input.count }
        output { count: book.result.count }
      }
      """;

  private static final int AMOUNT = 7;

  /** Returns the request for a payment. Its number is its id. */
  HttpRequest.Builder request(int coordinator, int number) {
    JsonObject payment = JsonObject.of("message_id", "p" + number, "card", "c", "amount", AMOUNT);
    return requests
        .request(coordinator, "messages?wait=result")
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString(payment.encode()));
  }

  /**
   * Sends a payment until it has a result, and checks that its number is its count.
   *
   * @return the id of its workflow instance
   */
  String pay(int coordinator, int number) {
    JsonObject answer =
        requests.repeat(
            request(coordinator, number),
            it -> !it.getJsonArray("results", JsonArray.of()).isEmpty());
    String text = answer.encode();
    assertEquals(
        JsonObject.of("count", number, "spent", AMOUNT * number),
        answer.getJsonObject("reply"),
        text);
    JsonObject result = answer.getJsonArray("results").getJsonObject(0);
    assertEquals(JsonObject.of("count", number), result.getJsonObject("output"), text);
    String instance = result.getString("workflow_instance_id");
    JsonObject read = requests.get(coordinator, "instances/" + instance);
    assertEquals("completed", read.getString("status"), "a read after " + text);
    return instance;
  }

  /** Returns the number of payments in the window. */
  int count(int coordinator) {
    return requests
        .get(coordinator, "windows/per_card?key=c")
        .getJsonObject("values")
        .getInteger("count");
  }
}
