package io.distric.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Messages from an MQTT broker. Section {@code mqtt}. All coordinators of a cluster need the same
 * values. See {@code docs/connect/mqtt.md}.
 *
 * @param url address of the broker, such as {@code mqtts://mqtt.example.com:8883}, or with {@code
 *     mqtt} instead of {@code mqtts} for connections without TLS; empty: off
 * @param topics topic filters to subscribe to, separated by commas, such as {@code
 *     orders/+/created,sensors/#}
 * @param sendTopics topic filters to which the task {@code mqtt.send} may publish on this node or
 *     worker, separated by commas
 * @param packageDir folder with the jars of the MQTT package; empty: the package is on the class
 *     path
 * @param user user name for the broker; empty: connect without a login
 * @param password password for the broker. Prefer {@code DISTRIC_MQTT_PASSWORD_FILE}, which names a
 *     file
 * @param authoritiesFile PEM file with the authorities that sign the certificate of the broker;
 *     empty: those of the Java runtime
 * @param contentType format of the messages, such as {@code application/msgpack}; empty: JSON
 * @param ignoreMessageId treat the field {@code message_id} of a message as ordinary data, not as
 *     its id
 * @param name name of the client that events show as the sender of the messages, and the beginning
 *     of the client ids for the broker. Each cluster at a broker needs a name of its own
 * @param roles roles of your own that the source has as the sender of its messages, separated by
 *     commas. Rules read them with {@code from_role}
 */
public record MqttConfig(
    @Default("") String url,
    @Default("") String topics,
    @Default("") String sendTopics,
    @Default("") String packageDir,
    @Default("") String user,
    @Default("") String password,
    @Default("") String authoritiesFile,
    @Default("") String contentType,
    @Default("false") boolean ignoreMessageId,
    @Default("mqtt") String name,
    @Default("") String roles) {

  /** Syntax of topic filters, with the wildcards {@code +} and {@code #}. */
  private static final Pattern FILTER = Pattern.compile("(([^/+#]*|\\+)/)*([^/+#]*|\\+|#)");

  private static final int PORT_MAX = 65_535;

  public MqttConfig {
    new Constraints()
        .require(
            url.isEmpty() || isAddress(url),
            "url",
            "must be an address such as mqtts://mqtt.example.com:8883, without a user or a path")
        .require(
            url.isEmpty()
                || !ValueParser.list(topics).isEmpty()
                || !ValueParser.list(sendTopics).isEmpty(),
            "topics",
            "must be set, because mqtt.url is set")
        .require(
            topics.isBlank() || !url.isEmpty(), "url", "must be set, because mqtt.topics is set")
        .require(
            ValueParser.list(topics).stream().allMatch(it -> FILTER.matcher(it).matches()),
            "topics",
            "must be topic filters such as orders/+/created or sensors/#")
        .require(
            sendTopics.isBlank() || !url.isEmpty(),
            "url",
            "must be set, because mqtt.sendTopics is set")
        .require(
            ValueParser.list(sendTopics).stream().allMatch(it -> FILTER.matcher(it).matches()),
            "sendTopics",
            "must be topic filters such as devices/+/commands")
        .require(
            password.isEmpty() || !user.isEmpty(),
            "user",
            "must be set, because mqtt.password is set")
        .clientName("name", name)
        .namedRoles("roles", roles)
        .verify();
  }

  private static boolean isAddress(String text) {
    try {
      URI address = new URI(text);
      return List.of("mqtt", "mqtts").contains(String.valueOf(address.getScheme()))
          && address.getHost() != null
          && address.getPort() <= PORT_MAX
          && address.getRawUserInfo() == null
          && address.getRawPath().isEmpty()
          && address.getRawQuery() == null
          && address.getRawFragment() == null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /** Whether the node reads from a broker. */
  public boolean enabled() {
    return !filters().isEmpty();
  }

  /** Returns the different filters in {@code topics}. */
  public List<String> filters() {
    return ValueParser.list(topics).stream().distinct().toList();
  }

  /** Returns the names in {@code roles}. */
  public List<String> roleNames() {
    return ValueParser.list(roles);
  }

  /** Returns the filters in {@code sendTopics}. */
  public List<String> sendFilters() {
    return ValueParser.list(sendTopics);
  }
}
