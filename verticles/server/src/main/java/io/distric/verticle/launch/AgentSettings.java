package io.distric.verticle.launch;

import io.distric.config.ConfigException;
import io.distric.config.LoadedConfig;
import io.distric.config.Origin;
import java.util.ArrayList;
import java.util.List;

/** The rules for the configuration of an agent, in addition to those of each worker. */
final class AgentSettings {

  private static final List<String> OF_WORKERS =
      List.of("execute.pluginsDir", "gossip.keyringFile", "gossip.seeds", "http.key", "http.port");

  private static final List<String> REQUIRED = List.of("node.id", "tls.certificateFile");

  private AgentSettings() {}

  static void requireValid(LoadedConfig loaded) throws ConfigException {
    List<ConfigException.Fault> faults = new ArrayList<>();
    for (String key : OF_WORKERS) {
      if (!loaded.origin(key).equals(Origin.DEFAULT)) {
        faults.add(
            fault(
                loaded,
                key,
                "does not apply to an agent, which has no plugins, ports or shared keys; remove it,"
                    + " or use 'distric worker'"));
      }
    }
    for (String key : REQUIRED) {
      if (loaded.origin(key).equals(Origin.DEFAULT)) {
        faults.add(
            fault(loaded, key, "is missing; use the agent.yaml from 'distric cluster add-host'"));
      }
    }
    if (!faults.isEmpty()) {
      throw new ConfigException(faults);
    }
  }

  private static ConfigException.Fault fault(LoadedConfig loaded, String key, String sentence) {
    return new ConfigException.Fault(key, sentence, loaded.origin(key).toString());
  }
}
