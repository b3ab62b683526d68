package io.distric.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Traces for OpenTelemetry, see {@code docs/operate/tracing.md}. Section {@code tracing}.
 *
 * @param endpoint URL of the collector, which must accept OTLP over HTTP, such as {@code
 *     http://localhost:4318}; the node adds {@code /v1/traces}. Empty: the variable {@code
 *     OTEL_EXPORTER_OTLP_ENDPOINT}, or no traces
 * @param headers HTTP headers for the collector, such as {@code authorization=Basic%20abc},
 *     separated by commas. Prefer {@code DISTRIC_TRACING_HEADERS_FILE}, which names a file
 * @param service name of the service in traces; empty: the variable {@code OTEL_SERVICE_NAME}, or
 *     {@code distric}
 * @param ratio share of the messages without {@code traceparent} that are traced. For the others,
 *     the client has decided
 * @param interval time after which ended spans are sent, unless there are enough for a batch before
 * @param spansMax maximum number of spans that wait for the collector; further ones are dropped
 */
public record TracingConfig(
    @Default("") String endpoint,
    @Default("") String headers,
    @Default("") String service,
    @Default("1%") double ratio,
    @Default("5s") Duration interval,
    @Default("8192") int spansMax) {

  static final String ENDPOINT_VARIABLE = "OTEL_EXPORTER_OTLP_ENDPOINT";
  static final String HEADERS_VARIABLE = "OTEL_EXPORTER_OTLP_HEADERS";
  static final String SERVICE_VARIABLE = "OTEL_SERVICE_NAME";

  private static final Pattern HEADER = Pattern.compile("[^=\\s]+=([^%]|%\\p{XDigit}{2})*");

  public TracingConfig {
    new Constraints()
        .require(
            endpoint.isEmpty() || isEndpoint(endpoint),
            "endpoint",
            "must be a URL such as http://localhost:4318")
        .require(
            areHeaders(headers),
            "headers",
            "must be a list such as name=value,other=value; write a comma as %2C and % as %25")
        .require(ratio <= 1, "ratio", "must be from 0 to 1, or from 0% to 100%")
        .positive("interval", interval)
        .positive("spansMax", spansMax)
        .verify();
  }

  static boolean isEndpoint(String text) {
    return text.matches("https?://[^/?#\\s]+[^?#\\s]*");
  }

  /** Returns the host and port of an endpoint, which can lack its scheme. */
  static String collector(String endpoint) {
    String url = endpoint.strip().toLowerCase(Locale.ROOT);
    String address = url.replaceFirst("^\\w+://", "").replaceFirst("/.*", "");
    if (!address.matches(".*:\\d+")) {
      return address + (url.startsWith("http://") ? ":80" : ":443");
    }
    // One collector usually has both ports: 4317 for gRPC, and 4318 for HTTP.
    return address.replaceFirst(":4317$", ":4318");
  }

  static boolean areHeaders(String text) {
    return ValueParser.list(text).stream().allMatch(header -> HEADER.matcher(header).matches());
  }

  /** Returns the names of this process's variables of OpenTelemetry that have no effect. */
  public List<String> ignoredVariables() {
    return ignoredVariables(System.getenv());
  }

  List<String> ignoredVariables(Map<String, String> environment) {
    Map<String, String> used =
        Map.of(ENDPOINT_VARIABLE, endpoint, HEADERS_VARIABLE, headers, SERVICE_VARIABLE, service);
    return environment.entrySet().stream()
        .filter(it -> it.getKey().startsWith("OTEL_") && !it.getValue().isBlank())
        .filter(it -> !it.getValue().strip().equals(used.getOrDefault(it.getKey(), "").strip()))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** Whether the node sends traces. */
  public boolean enabled() {
    return !endpoint.isEmpty();
  }

  /** Returns the headers by name. */
  public Map<String, String> headerMap() {
    Map<String, String> map = ValueParser.map(headers);
    // URLDecoder would replace a plus sign by a space.
    map.replaceAll((_, value) -> URLDecoder.decode(value.replace("+", "%2B"), UTF_8));
    return map;
  }
}
