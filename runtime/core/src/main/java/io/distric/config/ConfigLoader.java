package io.distric.config;

import io.distric.config.Constraints.ViolatedException;
import io.distric.config.ExecuteConfig.Safeguard;
import io.distric.config.LoadedConfig.Setting;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the configuration of a node from a YAML file, environment variables and command-line flags.
 * Later sources override earlier ones.
 *
 * <p>The variable for {@code coordinate.entryBytesMax} is {@code
 * DISTRIC_COORDINATE_ENTRY_BYTES_MAX}. Alternatively, {@code
 * DISTRIC_COORDINATE_ENTRY_BYTES_MAX_FILE} names a file that contains the value.
 */
public final class ConfigLoader {

  /** The settings that name a file or folder with keys or passwords. */
  private static final List<String> PRIVATE_PATHS =
      List.of(
          "node.data",
          "secrets.dir",
          "tls.keyFile",
          "gossip.keyringFile",
          "backup.keyFile",
          "kafka.propertiesFile",
          "namespaces.configDir");

  private final ConfigSettings settings = new ConfigSettings();

  /** The values that could be read, by {@code section.key}. */
  private final Map<String, Object> values = new HashMap<>();

  /** Values that a namespace gets from its node, by {@code section.key}. */
  private final Map<String, Object> given = new HashMap<>();

  /** The retention settings that the operator has set, also for the node of a namespace. */
  private final Set<RetentionSetting> retentionsSet = EnumSet.noneOf(RetentionSetting.class);

  private Scope scope = Scope.NODE;

  private ConfigLoader() {}

  /**
   * Loads a configuration.
   *
   * @param file YAML file, or null
   * @param environment environment variables; only those that begin with {@code DISTRIC_} are used,
   *     and three of OpenTelemetry
   * @param flags values from the command line by {@code section.key}
   * @throws ConfigException if the configuration is invalid; contains all errors
   */
  public static LoadedConfig load(
      @Nullable Path file, Map<String, String> environment, Map<String, String> flags)
      throws ConfigException {
    ConfigLoader loader = new ConfigLoader();
    if (file != null) {
      new ConfigFile(file, loader.settings).read();
    }
    new ConfigEnvironment(environment, loader.settings).read(flags);
    return loader.finish();
  }

  /** Loads the configuration with the environment variables of this process. */
  public static LoadedConfig loadProcess(@Nullable Path file, Map<String, String> flags)
      throws ConfigException {
    return load(file, System.getenv(), flags);
  }

  /**
   * Loads a configuration that is not in a file. Environment variables of this process override it.
   *
   * @param values values by {@code section.key}
   * @param source where the values come from, for errors
   */
  public static LoadedConfig loadProcess(Map<String, String> values, String source)
      throws ConfigException {
    ConfigLoader loader = new ConfigLoader();
    Origin origin = new Origin(Origin.Kind.FILE, source);
    values.forEach((key, text) -> loader.settings.set(key, text, origin));
    new ConfigEnvironment(System.getenv(), loader.settings).read(Map.of());
    return loader.finish();
  }

  /**
   * Returns the default configuration with some other values, for tests and tools.
   *
   * @param values values by {@code section.key}
   * @throws IllegalArgumentException if a value is invalid
   */
  public static NodeConfig with(Map<String, String> values) {
    try {
      return load(null, Map.of(), values).config();
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /**
   * Creates the configuration of a namespace.
   *
   * @param node configuration of the node
   * @param given values by {@code section.key}; other keys have their defaults
   * @param file YAML file that overrides them, or null
   */
  static NodeConfig derive(
      NodeConfig node, Map<String, Object> given, @Nullable Path file, Scope scope)
      throws ConfigException {
    ConfigLoader loader = new ConfigLoader();
    loader.scope = scope;
    loader.retentionsSet.addAll(node.retentionsSet());
    node.privateFiles().forEach(loader.settings::addPrivate);
    loader.given.putAll(given);
    given.forEach((key, value) -> loader.settings.set(key, value.toString(), Origin.DEFAULT));
    if (file != null) {
      new ConfigFile(file, loader.settings).read();
      ConfigKeys.all().forEach(loader::override);
    }
    return loader.finish().config();
  }

  private void override(ConfigKey key) {
    Setting setting = settings.get(key.dotted());
    if (setting.origin().kind() != Origin.Kind.FILE) {
      return;
    }
    if (Inheritance.of(key).isSettable()) {
      given.remove(key.dotted());
    } else {
      settings.fault(setting, "cannot be set for one namespace; remove it from this file");
    }
  }

  private LoadedConfig finish() throws ConfigException {
    List<RecordComponent> sections = ConfigKeys.sections();
    @Nullable Object[] records = new Object[sections.size() + 3];
    for (int i = 0; i < sections.size(); i++) {
      records[i] = section(sections.get(i));
    }
    Stream.of(RetentionSetting.values())
        .filter(it -> settings.get(it.key()).origin().kind() != Origin.Kind.DEFAULT)
        .forEach(retentionsSet::add);
    records[sections.size()] = scope;
    records[sections.size() + 1] = retentionsSet;
    for (String key : PRIVATE_PATHS) {
      settings.addPrivate(settings.get(key).value());
    }
    records[sections.size() + 2] = settings.privateFiles();
    CrossSectionLimits.check(settings, values);
    if (!settings.faults().isEmpty()) {
      throw new ConfigException(settings.faults());
    }
    return new LoadedConfig((NodeConfig) create(NodeConfig.class, records), settings.all());
  }

  private @Nullable Object section(RecordComponent section) {
    Object[] components = ConfigKeys.of(section).stream().map(this::value).toArray();
    try {
      return create(section.getType(), components);
    } catch (ViolatedException e) {
      e.violations().forEach(violation -> violated(section.getName(), violation));
    } catch (IllegalArgumentException e) {
      settings.fault(section.getName(), String.valueOf(e.getMessage()), "section");
    }
    return null;
  }

  /** Returns the default if a value is invalid, so that the other values are checked too. */
  private Object value(ConfigKey key) {
    Setting setting = settings.get(key.dotted());
    try {
      Object known = given.get(key.dotted());
      Object value = known != null ? known : read(key, setting);
      values.put(key.dotted(), value);
      return value;
    } catch (IllegalArgumentException e) {
      settings.fault(setting, String.valueOf(e.getMessage()));
      return ValueParser.read(key.type(), key.fallback());
    }
  }

  private static Object read(ConfigKey key, Setting setting) {
    Object value = ValueParser.read(key.type(), setting.value());
    boolean isDefault = setting.origin().kind() == Origin.Kind.DEFAULT;
    return switch (value) {
      case MemorySize size when isDefault -> size.asDefault();
      case Safeguard guard -> new Safeguard(guard.value(), isDefault);
      default -> value;
    };
  }

  private void violated(String section, Constraints.Violation violation) {
    Setting setting = settings.get(section + "." + violation.component());
    // Otherwise, the default was checked in place of an invalid value, which has its own error.
    if (values.containsKey(setting.key())) {
      settings.fault(setting, violation.sentence());
    }
  }

  private static Object create(Class<?> type, @Nullable Object[] values) {
    Class<?>[] parameters =
        Stream.of(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      return type.getDeclaredConstructor(parameters).newInstance(values);
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof IllegalArgumentException refused) {
        throw refused;
      }
      throw new IllegalStateException("internal error: cannot create " + type, e);
    }
  }
}
