package io.distric.verticle.cli.node;

import io.distric.config.LoadedConfig;
import io.distric.membership.MemberRole;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.node.MemberPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric gossip}. */
@Command(
    description = {
      "Joins a cluster as a gossip-only member and prints membership events, one JSON object per"
          + " line.",
      "It runs no tasks and stores no data. Ctrl-C or SIGTERM makes it leave the cluster."
    },
    sortOptions = false)
public final class GossipCommand implements CliCommand {

  /** Role that other members see. */
  enum Role {
    /** Only observes. */
    observer,
    /** Receives the exact loads of workers. */
    coordinator,
    /** Reports a load. */
    worker
  }

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "Configuration file; only the sections node, ports, gossip and telemetry are used.")
  private @Nullable Path config;

  @Option(
      names = "--id",
      paramLabel = "NAME",
      description = "Id of the member; by default a random one.")
  private @Nullable String id;

  @Option(
      names = "--role",
      description =
          "Role that the other members see: ${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}.")
  private Role role = Role.observer;

  @Option(names = "--zone", paramLabel = "NAME", description = "Zone or data centre.")
  private @Nullable String zone;

  @Option(names = "--host", paramLabel = "ADDRESS", description = "Address to bind.")
  private @Nullable String host;

  @Option(
      names = "--keyring",
      paramLabel = "FILE",
      description = "File with one key per line; see distric gossip keys.")
  private @Nullable String keyring;

  @Option(
      names = "--stats",
      paramLabel = "SECONDS",
      description = "Interval for printing traffic and detection statistics; 0: never.")
  private int stats;

  @Option(
      names = "--faults",
      hidden = true,
      description = "File with simulated network faults, for tests.")
  private @Nullable Path faults;

  @Mixin private final MemberFlags flags = new MemberFlags();

  public static CommandLine line() {
    return new CommandLine(new GossipCommand())
        .addSubcommand("keys", GossipKeysCommand.verbs().line());
  }

  @Override
  public int run(Session session) throws Exception {
    MemberPlan plan =
        new MemberPlan(
            MemberRole.valueOf(role.name().toUpperCase(Locale.ROOT)),
            Duration.ofSeconds(Math.max(0, stats)),
            Optional.ofNullable(faults));
    LoadedConfig loaded = loadConfig();
    return Nodes.runMember(
        () -> session.members().join(loaded.config(), plan, session.terminal()::print));
  }

  private LoadedConfig loadConfig() throws Exception {
    Map<String, String> more = new LinkedHashMap<>();
    MemberFlags.put(more, "node.id", id);
    MemberFlags.put(more, "node.zone", zone);
    MemberFlags.put(more, "gossip.host", host);
    MemberFlags.put(more, "gossip.keyringFile", keyring);
    // Membership events are already on standard output.
    return flags.load(config, more, Map.of("telemetry.logLevel", "error"));
  }
}
