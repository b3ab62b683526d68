package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A request and its expected answer. {@code qa/released/README.md} describes its fields. */
record SampleCheck(ReleasedSample sample, JsonObject check) {

  /** The checks of a login end about one day before it expires. */
  private static final Duration LOGIN_MARGIN = Duration.ofDays(2);

  /** After a stop of one day, engine time does not jump to the wall clock when a node starts. */
  private static final Duration FRESH = Duration.ofHours(23);

  private static final double NEAR = 0.000001;

  /** Returns what must hold for a file at a time, or nothing if the sample does not say it. */
  Optional<SampleCheck> at(String file, Instant time) {
    if (!check.getString("only", file).equals(file)
        || time.isBefore(check.getInstant("since", Instant.MIN))) {
      return Optional.empty();
    }
    Instant until = check.getInstant("until", Instant.MAX);
    if (time.isBefore(until)) {
      return Optional.of(awaitsDelayedStart() && isOld(time) ? withoutStart() : this);
    }
    return check.getString("part").equals("logins") && time.isAfter(until.plus(LOGIN_MARGIN))
        ? Optional.of(new SampleCheck(sample, check.copy().put("status", 401)))
        : Optional.empty();
  }

  private boolean awaitsDelayedStart() {
    return check.getString("part").equals("postponed starts") && check.containsKey("wait");
  }

  private boolean isOld(Instant time) {
    return time.isAfter(sample.expected().getInstant("made_at").plus(FRESH));
  }

  /**
   * A delay counts from the wall clock, so it does not end while engine time is behind. The
   * instance must have the input that its workflow would return.
   */
  private SampleCheck withoutStart() {
    JsonObject output = check.getJsonObject("has").getJsonObject("output");
    return new SampleCheck(sample, check.copy().put("has", JsonObject.of("input", output)));
  }

  void assertHolds(LocalNode node) throws Exception {
    String path = check.getString("path");
    JsonObject count = check.getJsonObject("count");
    if (check.getBoolean("wait", false)) {
      LocalCluster.await(
          check.encode(),
          () ->
              count == null
                  ? fits(send(node, path))
                  : count(node, path, count) == count.getInteger("is"));
    } else if (count != null) {
      assertEquals(count.getInteger("is"), count(node, path, count), check::encode);
    } else {
      HttpResponse<String> answer = send(node, path);
      assertTrue(fits(answer), () -> check + " got " + answer.statusCode() + " " + answer.body());
    }
  }

  private int count(LocalNode node, String path, JsonObject count) throws Exception {
    Set<Object> found = new HashSet<>();
    String next = null;
    do {
      String cursor = next == null ? "" : "&cursor=" + URLEncoder.encode(next, UTF_8);
      HttpResponse<String> answer = send(node, path + cursor);
      assertEquals(200, answer.statusCode(), answer::body);
      JsonObject page = LocalNode.object(answer);
      page.getJsonArray(count.getString("list")).stream()
          .filter(item -> contains(item, count.getValue("where")))
          .forEach(item -> found.add(((JsonObject) item).getValue(count.getString("distinct"))));
      next = page.getString("next");
    } while (next != null);
    return found.size();
  }

  private boolean fits(HttpResponse<String> answer) {
    int status = answer.statusCode();
    return (check.containsKey("status") ? status == check.getInteger("status") : status / 100 == 2)
        && !(check.containsKey("lacks") && mentions(answer.body(), check.getString("lacks")))
        && (!check.containsKey("has")
            || contains(Json.decodeValue(answer.body()), check.getValue("has")));
  }

  /** The text can have a space after the colon of a field, where the answer has none. */
  static boolean mentions(String answer, String text) {
    return answer.replace("\": ", "\":").contains(text.replace("\": ", "\":"));
  }

  /** Objects can have further fields. Lists must have the same length, except for {@code $some}. */
  static boolean contains(Object actual, Object part) {
    return switch (part) {
      case JsonObject any when any.containsKey("$some") ->
          actual instanceof JsonArray list
              && list.stream().anyMatch(item -> contains(item, any.getValue("$some")));
      case JsonObject bound when bound.containsKey("$above") ->
          actual instanceof Number number && number.doubleValue() > bound.getDouble("$above");
      case JsonObject about when about.containsKey("$near") ->
          actual instanceof Number number
              && Math.abs(number.doubleValue() - about.getDouble("$near")) <= NEAR;
      case JsonObject text when text.containsKey("$contains") ->
          Json.encode(actual).contains(text.getString("$contains"));
      case JsonObject hash when hash.containsKey("$texts") ->
          actual instanceof JsonArray log && hashOfTexts(log).equals(hash.getString("$texts"));
      case JsonObject fields ->
          actual instanceof JsonObject object
              && fields.fieldNames().stream()
                  .allMatch(name -> contains(object.getValue(name), fields.getValue(name)));
      case JsonArray items ->
          actual instanceof JsonArray list
              && list.size() == items.size()
              && IntStream.range(0, list.size())
                  .allMatch(i -> contains(list.getValue(i), items.getValue(i)));
      case Number number ->
          actual instanceof Number other
              && new BigDecimal(number.toString()).compareTo(new BigDecimal(other.toString())) == 0;
      case null, default -> Objects.equals(actual, part);
    };
  }

  private static String hashOfTexts(JsonArray log) {
    List<String> texts = log.stream().map(line -> ((JsonObject) line).getString("text")).toList();
    try {
      byte[] bytes = String.join("\n", texts).getBytes(UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (GeneralSecurityException e) {
      throw new AssertionError("each JDK has SHA-256", e);
    }
  }

  private HttpResponse<String> send(LocalNode node, String path) throws Exception {
    JsonObject more = check.getJsonObject("headers", new JsonObject()).copy();
    String body = check.containsKey("body") ? Json.encode(check.getValue("body")) : "";
    if (check.containsKey("sign")) {
      more.put("Stripe-Signature", signature(body));
    }
    if (!body.isEmpty()) {
      more.put("Content-Type", "application/json");
    }
    if (check.containsKey("file")) {
      body = Files.readString(sample.folder().resolve(check.getString("file")));
    }
    String[] headers = ReleasedSample.headers(key(), more);
    return node.request(check.getString("method"), path, body.getBytes(UTF_8), headers);
  }

  private String key() {
    if (!check.containsKey("key")) {
      return sample.nodeKey();
    }
    String name = check.getString("key");
    return name == null ? null : sample.expected().getJsonObject("keys").getString(name);
  }

  private String signature(String body) throws GeneralSecurityException {
    String secret =
        sample.expected().getJsonObject("settings").getString("DISTRIC_SECRET_SAMPLE_HOOK");
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
    long time = Instant.now().getEpochSecond();
    byte[] digest = mac.doFinal((time + "." + body).getBytes(UTF_8));
    return "t=" + time + ",v1=" + HexFormat.of().formatHex(digest);
  }
}
