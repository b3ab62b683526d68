package io.distric.verticle.catalog;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.CatalogConfig;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.TextDecoder;
import io.distric.verticle.http.BodyPieces;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Call;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the body of a catalog request. Uses the upload budget until the response is sent. Confined
 * to its event loop, but decodes long texts on another thread.
 */
final class CatalogBody {

  private static final String ACCEPTED = "application/json, application/yaml and text/x-distric";

  /** Default type of curl. */
  private static final String FORM = "application/x-www-form-urlencoded";

  /** Maximum size for decoding on the event loop. */
  private static final int SHORT_BYTES = 64 << 10;

  private static final int RETRY_SECONDS = 1;

  private final Call call;
  private final long bytesMax;
  private final UploadBudget budget;
  private final Function<byte[], SourceText> decoder;
  private final Consumer<SourceText> taker;
  private final BodyPieces bytes;
  private long held;
  private boolean refused;

  private CatalogBody(
      Call call,
      long bytesMax,
      UploadBudget budget,
      Function<byte[], SourceText> decoder,
      Consumer<SourceText> taker) {
    this.decoder = decoder;
    this.call = call;
    // A longer body would be refused as busy for ever.
    this.bytesMax = Math.min(bytesMax, budget.bytesMax() / CatalogConfig.UPLOAD_FACTOR);
    this.budget = budget;
    this.taker = taker;
    this.bytes = new BodyPieces(expected(call.request().getHeader(HttpHeaders.CONTENT_LENGTH)));
  }

  private int expected(@Nullable String contentLength) {
    if (contentLength == null || !contentLength.matches("\\d{1,9}")) {
      return Integer.MAX_VALUE;
    }
    return (int) Math.min(bytesMax, Integer.parseInt(contentLength));
  }

  /** Reads a body with a text in YAML, JSON or the rule language. */
  static void read(Call call, long bytesMax, UploadBudget budget, Consumer<SourceText> taker) {
    String type = call.request().getHeader(HttpHeaders.CONTENT_TYPE);
    read(call, bytesMax, budget, body -> source(type, body), taker);
  }

  /**
   * Reads a body.
   *
   * @param call the request
   * @param bytesMax maximum length
   * @param budget memory limit for all requests
   * @param decoder converts the body to a text, possibly on another thread. Throws {@link
   *     RefusedException} if the body is invalid
   * @param taker gets the text on the event loop
   */
  static void read(
      Call call,
      long bytesMax,
      UploadBudget budget,
      Function<byte[], SourceText> decoder,
      Consumer<SourceText> taker) {
    CatalogBody body = new CatalogBody(call, bytesMax, budget, decoder, taker);
    HttpServerRequest request = call.request();
    call.onEnd(body::release);
    request.handler(body::chunk);
    request.endHandler(_ -> body.end());
  }

  private void chunk(Buffer chunk) {
    if (refused) {
      return;
    }
    int length = chunk.length();
    if (bytes.size() + (long) length > bytesMax) {
      String origin =
          bytesMax == budget.bytesMax() / CatalogConfig.UPLOAD_FACTOR
              ? ", which is a third of catalog.uploadBytesMax"
                  + budget.hint()
                  + "; raise this limit or the heap"
              : "";
      refuse(
          ProblemCode.BODY_TOO_LARGE.problem(
              "the body is longer than %d bytes%s".formatted(bytesMax, origin)));
      return;
    }
    // Decoding needs more copies of the body.
    long room = (long) CatalogConfig.UPLOAD_FACTOR * bytes.roomTakenFor(length);
    if (!budget.take(room)) {
      refuse(
          ProblemCode.CATALOG_BUSY.retry(
              ("with this body, catalog requests would take more than %d bytes of memory"
                      + " (catalog.uploadBytesMax); try again")
                  .formatted(budget.bytesMax()),
              RETRY_SECONDS));
      return;
    }
    held += room;
    bytes.add(chunk);
  }

  private void end() {
    if (refused) {
      return;
    }
    if (bytes.size() > SHORT_BYTES) {
      call.vertx()
          .executeBlocking(this::decode, false)
          .onSuccess(text -> passOn(() -> Objects.requireNonNull(text)))
          .onFailure(call::fail);
    } else {
      passOn(this::decode);
    }
  }

  private void passOn(Supplier<SourceText> text) {
    try {
      taker.accept(text.get());
    } catch (RuntimeException e) {
      call.fail(e);
    }
  }

  private SourceText decode() {
    byte[] all = bytes.join();
    // Frees memory, because this object lives until the response is sent.
    bytes.clear();
    return decoder.apply(all);
  }

  private static SourceText source(@Nullable String type, byte[] all) {
    String text = text(type, all);
    String format = format(type, text);
    if (format.isEmpty()) {
      throw new RefusedException(
          ProblemCode.UNSUPPORTED_MEDIA_TYPE.problem(
              "the catalog accepts %s, not %s".formatted(ACCEPTED, type)));
    }
    return new SourceText("body." + format, text);
  }

  private static String text(@Nullable String type, byte[] bytes) {
    try {
      return TextDecoder.document(bytes, type);
    } catch (IOException e) {
      throw new RefusedException(ProblemCode.NOT_UTF8.problem(String.valueOf(e.getMessage())));
    }
  }

  private void release() {
    // Ignores bytes that still arrive.
    refused = true;
    budget.giveBack(held);
    held = 0;
  }

  private void refuse(Problem problem) {
    refused = true;
    bytes.clear();
    HttpResponses.problem(call.request(), problem);
  }

  /** Returns {@code json}, {@code yaml} or {@code distric}, or an empty text for other types. */
  private static String format(@Nullable String contentType, String text) {
    String type =
        contentType == null ? FORM : contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    return switch (type) {
      case FORM -> text.stripLeading().startsWith("{") ? "json" : "yaml";
      case "application/json" -> "json";
      case "text/x-distric" -> "distric";
      case "application/yaml", "application/x-yaml", "text/yaml", "text/x-yaml" -> "yaml";
      default -> "";
    };
  }
}
