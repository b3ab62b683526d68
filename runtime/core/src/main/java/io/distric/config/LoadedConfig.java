package io.distric.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A configuration with the sources of its values.
 *
 * @param config the configuration
 * @param settings the settings by {@code section.key}, in the order of the reference
 */
public record LoadedConfig(NodeConfig config, Map<String, Setting> settings) {

  /** Copies the map, in order. */
  public LoadedConfig {
    settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
  }

  /** Returns the current settings, in the order of the reference. */
  public List<Setting> effective() {
    return List.copyOf(settings.values());
  }

  /** Returns the source of a value. */
  public Origin origin(String key) {
    Setting setting = settings.get(key);
    if (setting == null) {
      throw new IllegalArgumentException("unknown configuration key '%s'".formatted(key));
    }
    return setting.origin();
  }

  /**
   * A key with its value.
   *
   * @param key {@code section.key}
   * @param value the value as text
   * @param origin source of the value
   */
  public record Setting(String key, String value, Origin origin) {

    private static final Set<String> SECRETS =
        Set.of(
            "http.key",
            "backup.secretKey",
            "gossip.keys",
            "history.password",
            "mqtt.password",
            "oidc.clientSecret",
            "proxy.password",
            "tracing.headers");
    private static final Pattern PASSWORD_IN_URL = Pattern.compile("(://[^:/]*:).*@");
    private static final Pattern SECRET_PARAMETER =
        Pattern.compile("(?i)([?&][^=&]*(?:password|secret|token|key)[^=&]*=)[^&]*");
    private static final String HIDDEN = "***";

    /** Returns the value for output, with asterisks instead of secrets. */
    public String shown() {
      if (SECRETS.contains(key) && !value.isEmpty()) {
        return HIDDEN;
      }
      // Parameters first, because an @ in one of them would pass for the end of the user's part.
      String masked = SECRET_PARAMETER.matcher(value).replaceAll("$1" + HIDDEN);
      return PASSWORD_IN_URL.matcher(masked).replaceFirst("$1" + HIDDEN + "@");
    }
  }
}
