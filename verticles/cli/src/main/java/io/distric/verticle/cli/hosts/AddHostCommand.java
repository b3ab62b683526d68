package io.distric.verticle.cli.hosts;

import io.distric.access.NamePatterns;
import io.distric.access.NamespaceInfo;
import io.distric.access.VisibleText;
import io.distric.dsl.source.TextFiles;
import io.distric.security.AgentIdentity;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric cluster add-host}. */
@Command(
    description =
        "Writes the folders of hosts with an agent. The certificate of each fixes its name, labels"
            + " and task types.",
    sortOptions = false)
final class AddHostCommand implements CliCommand {

  private static final int HOSTS_MAX = 5000;
  private static final int FILE_BYTES_MAX = 4 << 20;

  /** The claims must fit into a handshake, and into the stored list of workers. */
  private static final int CLAIMS_CHARS_MAX = 4096;

  @Parameters(
      paramLabel = "HOST",
      split = ",",
      description = "Names or IPv4 addresses of the hosts.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description = "File with a line for each further host: its name, and then its own labels.")
  private @Nullable Path file;

  @Option(
      names = "--label",
      split = ",",
      paramLabel = "NAME=VALUE",
      description = "Label of all these hosts. By default, the label host is the name of each.")
  private List<String> labels = new ArrayList<>();

  @Option(
      names = "--task-types",
      split = ",",
      paramLabel = "TYPES",
      description = "Task types that they may run; a type can end with *. Default: host.*.")
  private @Nullable List<String> types;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "Namespace whose tasks they run; default: default.")
  private String namespace = NamespaceInfo.DEFAULT;

  @Mixin private final FolderOption folder = new FolderOption();
  @Mixin private final DaysOption days = new DaysOption();

  @Override
  public int run(Session session) throws Exception {
    List<Host> hosts = new ArrayList<>();
    for (String name : names) {
      hosts.add(host(name, List.of()));
    }
    if (file != null) {
      hosts.addAll(read(file));
    }
    if (hosts.isEmpty() || hosts.size() > HOSTS_MAX) {
      throw CliException.usage(
          "add-host has got %d hosts; give 1 to %d, as arguments or with --from FILE"
              .formatted(hosts.size(), HOSTS_MAX));
    }
    ClusterFolder cluster = folder.open();
    cluster.addAgents(hosts, days.validity());

    Terminal terminal = session.terminal();
    HostCommands.printFolders(terminal, folder.dir(), hosts, cluster.hosts());
    terminal.print(
        hosts.size() == 1 ? "Copy and install it:" : "Copy and install each folder, for example:");
    HostCommands.printSteps(terminal, folder.dir(), hosts.getFirst(), HostCommands.PACKAGE);
    return ExitCode.OK;
  }

  private List<Host> read(Path list) throws CliException, IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(list)) {
      bytes = in.readNBytes(FILE_BYTES_MAX + 1);
    }
    if (bytes.length > FILE_BYTES_MAX) {
      throw CliException.usage(
          "'%s' has more than %d bytes; divide it".formatted(list, FILE_BYTES_MAX));
    }
    List<String> lines = TextFiles.decode(bytes, list.toString()).lines().toList();
    List<Host> hosts = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replaceFirst("(^|\\s)#.*", "").strip();
      if (line.isEmpty()) {
        continue;
      }
      List<String> words = List.of(line.split("[\\s,]+", -1));
      try {
        hosts.add(host(words.getFirst(), words.subList(1, words.size())));
      } catch (CliException wrong) {
        throw wrong.at(list, i + 1);
      }
    }
    return hosts;
  }

  private Host host(String text, List<String> ownLabels) throws CliException {
    String name = Host.parse(text, Host.Kind.AGENT).name();
    Map<String, String> all = parse(labels);
    all.putAll(parse(ownLabels));
    all.putIfAbsent(AgentIdentity.HOST, name);
    AgentIdentity agent;
    try {
      agent =
          new AgentIdentity(
              name, namespace, all, new NamePatterns(types == null ? List.of("host.*") : types));
    } catch (IllegalArgumentException invalid) {
      throw CliException.usage(String.valueOf(invalid.getMessage()));
    }
    if (agent.uri().length() > CLAIMS_CHARS_MAX) {
      throw CliException.usage(
          "the labels and task types of '%s' need more than %d characters in its certificate; give fewer"
              .formatted(name, CLAIMS_CHARS_MAX));
    }
    return new Host(name, Host.Kind.AGENT, agent);
  }

  private static Map<String, String> parse(List<String> pairs) throws CliException {
    Map<String, String> parsed = new TreeMap<>();
    for (String pair : pairs) {
      int equals = pair.indexOf('=');
      if (equals < 0) {
        throw CliException.usage(
            "the label '%s' has no value; write it as role=web".formatted(VisibleText.of(pair)));
      }
      String name = pair.substring(0, equals).strip();
      if (parsed.put(name, pair.substring(equals + 1).strip()) != null) {
        throw CliException.usage(
            "the label '%s' is given twice, but has one value; use two labels, such as web=yes and db=yes"
                .formatted(VisibleText.of(name)));
      }
    }
    return parsed;
  }
}
