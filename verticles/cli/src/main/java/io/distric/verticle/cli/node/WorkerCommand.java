package io.distric.verticle.cli.node;

import io.distric.config.LoadedConfig;
import io.distric.verticle.cli.client.WorkerControlCommand;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.Session;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric worker}. */
@Command(
    description = {
      "Runs tasks for the coordinators in cluster.coordinators.",
      "Ctrl-C or SIGTERM stops it: tasks that still run after execute.grace start on other workers."
    },
    sortOptions = false)
public final class WorkerCommand implements CliCommand {

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Configuration file; see config/worker.yaml.")
  private @Nullable Path config;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Folder for the id of the worker and node.json; default: none.")
  private @Nullable String data;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      defaultValue = "${env:DISTRIC_NAMESPACE}",
      description =
          "Namespace whose tasks it runs; sets cluster.namespace. Default: that of its key.")
  private @Nullable String namespace;

  @Mixin private final SetFlag set = new SetFlag();

  public static CommandLine line() {
    return WorkerControlCommand.verbs().below(new WorkerCommand());
  }

  @Override
  public int run(Session session) throws Exception {
    Map<String, String> flags = new LinkedHashMap<>();
    MemberFlags.put(flags, "node.data", data);
    if (namespace != null && !namespace.isBlank()) {
      flags.put("cluster.namespace", namespace.strip());
    }
    LoadedConfig loaded = set.load(config, flags, Map.of());
    return Nodes.runMember(() -> session.workers().launch(loaded, false));
  }
}
