package io.distric.verticle.cli.demo;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Simulates the HTTP services that the workflows of the shop call. Some requests fail a fixed
 * number of times, so that a retry of a dead letter succeeds. Its state is confined to its event
 * loop.
 */
final class ShopServices implements AutoCloseable {

  /**
   * A charge has one attempt and other tasks have three, so as many failures make a dead letter.
   */
  private static final List<Outage> OUTAGES =
      List.of(
          new Outage("/charges", 20, 3, 1, 503, "the payment provider is down for maintenance"),
          new Outage("/labels", 30, 4, 3, 502, "the carrier does not answer"),
          new Outage("/mails", 45, 6, 1, 403, "the quota of the mail account is used up"),
          new Outage("/labels", 8, 1, 1, 503, "the carrier is busy"),
          new Outage("/refunds", 5, 2, 1, 409, "the card has expired"));

  private static final int REMEMBERED_MAX = 10_000;
  private static final int DELAY_MILLIS_MAX = 250;
  private static final int ROUNDS_TO_SETTLE = 3;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final HttpServer server = vertx.createHttpServer().requestHandler(this::take);
  private final LinkedHashMap<String, Integer> failures = new LinkedHashMap<>();
  private final RandomGenerator random;

  /** The first requests fail for orders whose number leaves a rest when divided by a period. */
  private record Outage(String path, int period, int rest, int requests, int status, String why) {}

  private ShopServices(RandomGenerator random) {
    this.random = random;
  }

  static ShopServices open() {
    ShopServices services = new ShopServices(new SplittableRandom());
    services.server.listen(0, "127.0.0.1").await();
    return services;
  }

  String url() {
    return "http://127.0.0.1:" + server.actualPort();
  }

  @Override
  public void close() {
    vertx.close().await();
  }

  private void take(HttpServerRequest request) {
    long delay = 1L + random.nextInt(DELAY_MILLIS_MAX);
    request.body().onSuccess(body -> vertx.setTimer(delay, _ -> answer(request, fields(body))));
  }

  private static JsonObject fields(Buffer body) {
    try {
      return new JsonObject(body);
    } catch (DecodeException e) {
      return new JsonObject();
    }
  }

  private void answer(HttpServerRequest request, JsonObject body) {
    String path = Objects.requireNonNullElse(request.path(), "");
    int number = ShopMessages.orderNumber(String.valueOf(body.getValue("order")));
    for (Outage outage : OUTAGES) {
      if (outage.path.equals(path)
          && number % outage.period == outage.rest
          && count(path + number) <= outage.requests) {
        end(request, outage.status, JsonObject.of("error", outage.why));
        return;
      }
    }
    boolean done = !(body.getValue("round") instanceof Integer round) || round >= ROUNDS_TO_SETTLE;
    end(request, 200, JsonObject.of("id", "%08x".formatted(random.nextInt()), "done", done));
  }

  /** Returns how often a request has come, including this time. */
  private int count(String request) {
    int count = failures.merge(request, 1, Integer::sum);
    if (failures.size() > REMEMBERED_MAX) {
      failures.pollFirstEntry();
    }
    return count;
  }

  private static void end(HttpServerRequest request, int status, JsonObject body) {
    var _ =
        request
            .response()
            .setStatusCode(status)
            .putHeader("Content-Type", "application/json")
            .end(body.toBuffer());
  }
}
