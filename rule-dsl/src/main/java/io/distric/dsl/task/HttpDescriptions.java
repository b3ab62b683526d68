package io.distric.dsl.task;

import static io.distric.dsl.task.TaskDescription.Origin.HIDEABLE;
import static io.distric.dsl.task.TaskDescription.Origin.RESERVED;
import static io.distric.dsl.task.TaskDescription.Shape.ANY;
import static io.distric.dsl.task.TaskDescription.Shape.LIST;
import static io.distric.dsl.task.TaskDescription.Shape.MAP;
import static io.distric.dsl.task.TaskDescription.Shape.NUMBER;
import static io.distric.dsl.task.TaskDescription.Shape.TEXT;

import java.util.List;
import java.util.Locale;

/** Describes the tasks that send HTTP requests. */
final class HttpDescriptions {

  private static final String URL =
      "`http://` or `https://`; characters that a URL cannot contain are encoded";
  private static final String HEADERS =
      "map of header names and values. The elements of a list are separated by commas";
  private static final String OK_FALLBACK = "200 to 299";
  private static final String OK =
      "list of all statuses with which the task completes, such as `[200, 404]`";

  private HttpDescriptions() {}

  static List<TaskDescription> all() {
    return List.of(
        request(TaskDescription.of("http.get", RESERVED, "Reads a URL.")),
        withBody(TaskDescription.of("http.post", RESERVED, "Sends a POST request."), "`null`"),
        withBody(
            TaskDescription.of("http.request", RESERVED, "Sends a request with any method.")
                .required(
                    "method", TEXT, "`GET`, `HEAD`, `OPTIONS`, `POST`, `PUT`, `PATCH` or `DELETE`"),
            "no body"),
        shortForm("PUT"),
        shortForm("PATCH"),
        shortForm("DELETE"),
        shortForm("HEAD"),
        shortForm("OPTIONS"),
        webhook());
  }

  private static TaskDescription shortForm(String method) {
    String type = "http." + method.toLowerCase(Locale.ROOT);
    String summary = "Sends a request with the method " + method + ".";
    return withBody(TaskDescription.of(type, HIDEABLE, summary), "no body");
  }

  private static TaskDescription request(TaskDescription task) {
    return response(task)
        .required("url", TEXT, URL + ". Left out with `connection`")
        .optional(
            "connection",
            TEXT,
            "none",
            "name of a [connection](../workflows/secrets.md#connections), in place of `url`")
        .optional(
            "path", TEXT, "none", "continues the URL of `connection`, which needs it: `/orders`")
        .optional(
            "query",
            MAP,
            "none",
            "map of parameters to add to `url`. All values are encoded, so that they can contain"
                + " `&`. A list repeats the parameter: `id=1&id=2`")
        .optional("headers", MAP, "none", HEADERS)
        .optional("ok", LIST, OK_FALLBACK, OK);
  }

  private static TaskDescription withBody(TaskDescription task, String fallback) {
    return request(task)
        .optional(
            "body",
            ANY,
            fallback,
            "a text, or the body of a response with `response_bytes`, is sent as it is; any other"
                + " value as JSON")
        .optional(
            "form",
            MAP,
            "none",
            "map to send as `application/x-www-form-urlencoded` instead of `body`")
        .optional(
            "multipart",
            MAP,
            "none",
            "map of [fields and files](partners.md#multipart) to send instead of `body`")
        .optional(
            "bytes",
            TEXT,
            "none",
            "bytes to send instead of `body`, for example `input.image`. Set the header"
                + " `Content-Type`");
  }

  private static TaskDescription webhook() {
    String summary = "Sends its parameters as JSON object with a POST request.";
    return response(TaskDescription.of("notify.webhook", RESERVED, summary))
        .required("url", TEXT, URL)
        .optional("headers", MAP, "none", HEADERS)
        .anyOther("a member of the JSON object")
        .option(
            "sign",
            ANY,
            "no signature",
            "scheme and secret of a signature: `standard_webhooks(secret(\"name\"))`, `stripe(…)`,"
                + " `github(…)` or `hmac_sha256(…, header: \"X-Signature\")`")
        .option("ok", LIST, OK_FALLBACK, OK);
  }

  private static TaskDescription response(TaskDescription task) {
    return task.result("status", NUMBER, "HTTP status")
        .result(
            "body",
            ANY,
            "the parsed value if the content type is JSON, else text; missing if the body is empty")
        .result(
            "body_error",
            TEXT,
            "why a body that should be JSON or text is not; `body` is then its text or its bytes")
        .result(
            "headers",
            MAP,
            "map of the headers with names in lower case: `headers.etag`,"
                + " `headers[\"x-total\"]`")
        .result(
            "location",
            TEXT,
            "the header `Location` as a whole address, for `url` or `path`; missing without this"
                + " header")
        .result(
            "links",
            MAP,
            "map of the addresses in the header `Link` by their relation: `links.next`; missing"
                + " without this header");
  }
}
