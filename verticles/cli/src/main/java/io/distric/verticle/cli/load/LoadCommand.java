package io.distric.verticle.cli.load;

import io.distric.catalog.folder.TableFiles;
import io.distric.client.Client;
import io.distric.config.ValueParser;
import io.distric.dsl.value.Times;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric load}. */
@Command(
    description =
        "Sends messages to a node and prints the distribution of response times. At a fixed rate,"
            + " response times begin when a message should have been sent, so that delays of the"
            + " node are included. --url can name several nodes, separated by commas: each gets the"
            + " same number of connections. For gRPC and TCP, --url contains the port for this"
            + " protocol.",
    sortOptions = false)
public final class LoadCommand implements CliCommand {

  private static final String MESSAGE =
      "{\"event_type\":\"payment_received\",\"amount\":1500,\"user_id\":\"12345\"}";

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Option(
      names = "--rate",
      paramLabel = "N|max",
      description =
          "Messages per second, or max for as many as possible; default: ${DEFAULT-VALUE}.")
  private String rate = "1000";

  @Option(
      names = "--for",
      paramLabel = "TIME",
      description = "Duration; default: ${DEFAULT-VALUE}.")
  private String length = "30s";

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description =
          "Duration of the load before the measurement begins; default: ${DEFAULT-VALUE}.")
  private String warmup = "5s";

  @Option(
      names = "--grace",
      paramLabel = "TIME",
      description =
          "Maximum time after the end to send delayed messages and wait for responses; default:"
              + " ${DEFAULT-VALUE}.")
  private String grace = Times.spell(LoadPlan.GRACE);

  @Option(
      names = "--connections",
      description = "Number of connections; default: ${DEFAULT-VALUE}.")
  private int connections = 64;

  @Option(names = "--batch", description = "Messages per request, as NDJSON; default: 1.")
  private int batch = 1;

  @Option(
      names = "--message",
      paramLabel = "FILE",
      description = "File with one message per line; message_id is removed.")
  private @Nullable Path file;

  @Option(names = "--wait", description = "Wait for the results of the workflows.")
  private boolean wait;

  @Option(
      names = "--protocol",
      paramLabel = "http|grpc|tcp",
      description = "Protocol of the messages; default: ${DEFAULT-VALUE}.")
  private String protocol = "http";

  @Option(
      names = "--pipelined",
      paramLabel = "N",
      description = "Maximum number of requests without an answer on each connection; default: 1.")
  private int pipelined = 1;

  @Option(names = "--threads", description = "Event loops of the client; default: 1.")
  private int threads = 1;

  @Option(
      names = "--echo",
      description = "Measure a minimal server instead of a node, as a baseline.")
  private boolean echo;

  @Option(
      names = "--compare",
      description = "Measure a minimal server after the node, and print the ratio.")
  private boolean compare;

  @Option(names = "--loops", description = "Event loops of the minimal server; default: 1.")
  private int loops = 1;

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    requireProtocol(protocol);
    require(protocol.equals("http") || !wait, "--wait is only possible with --protocol http");
    require(!protocol.equals("grpc") || batch == 1, "--protocol grpc sends no batches");
    require(pipelined > 0, "--pipelined must be 1 or more");
    require(batch > 0, "--batch must be 1 or more");
    require(threads > 0, "--threads must be 1 or more");
    require(loops > 0, "--loops must be 1 or more");
    require(
        connections >= threads,
        "--connections must be " + threads + " or more, one for each of the --threads");
    require(duration(length).isPositive(), "--for must be longer than 0s");
    List<String> lines = file == null ? List.of(MESSAGE) : TableFiles.text(file).lines().toList();
    LoadRequests requests = LoadRequests.of(lines, batch);
    if (!echo && !compare) {
      return print(terminal, new LoadRun(nodePlan(requests)).run(), null);
    }
    try (EchoProcess process = EchoProcess.start(protocol, loops)) {
      LoadPlan minimal = plan(List.of(URI.create(process.url())), Sender.ANONYMOUS, requests);
      LoadPlan measured = echo ? minimal : nodePlan(requests);
      if (!compare) {
        return print(terminal, new LoadRun(measured).run(), null);
      }
      // Lets the JVM compile this client first. Otherwise, the node would seem slower than it is.
      new LoadRun(minimal.warmupOnly()).run();
      LoadResult result = new LoadRun(measured).run();
      return print(terminal, result, new LoadRun(minimal).run());
    }
  }

  private int print(Terminal terminal, LoadResult result, @Nullable LoadResult baseline) {
    if (output.json()) {
      terminal.print(result.json(baseline));
    } else {
      result.print(terminal);
      if (baseline != null) {
        baseline.print(terminal);
        result.compare(baseline, terminal);
      }
    }
    return result.allSucceeded() ? ExitCode.OK : ExitCode.FAILED;
  }

  private LoadPlan nodePlan(LoadRequests requests) throws CliException {
    Client client = node.builder(protocol).build();
    List<URI> targets = client.urls();
    require(
        targets.stream().allMatch(target -> "http".equals(target.getScheme())),
        "load does not support https; give the http URL of a node in --url");
    require(
        targets.stream().map(URI::getPath).distinct().count() == 1,
        "all URLs in --url must have the same path");
    Sender sender = new Sender(node.key(), node.namespace());
    if (protocol.equals("http") && sender.needsConfirmation()) {
      // The connections of the test read no headers, so the Java client checks the namespace.
      targets.forEach(target -> client.at(target).access().identity());
    }
    return plan(targets, sender, requests);
  }

  private LoadPlan plan(List<URI> targets, Sender sender, LoadRequests requests)
      throws CliException {
    LoadPlan plan =
        new LoadPlan(
            targets,
            encode(targets.getFirst(), sender, requests),
            batch,
            connections,
            pipelined,
            threads,
            rate(rate),
            duration(warmup),
            duration(length),
            duration(grace));
    require(
        plan.intervalNanos() < plan.length().toNanos(),
        "--for is too short to send one request of --batch messages at this --rate");
    return plan;
  }

  private LoadProtocol encode(URI target, Sender sender, LoadRequests requests) {
    return switch (protocol) {
      case "tcp" -> TcpFrames.of(requests, sender);
      case "grpc" -> GrpcRequests.of(requests, sender);
      default -> requests.encodeFor(target, sender, wait);
    };
  }

  static void requireProtocol(String protocol) throws CliException {
    require(
        List.of("http", "grpc", "tcp").contains(protocol),
        "--protocol must be http, grpc or tcp, not '" + protocol + "'");
  }

  /** Returns messages per second; 0: no limit. */
  private static double rate(String text) throws CliException {
    if (text.equals("max")) {
      return 0;
    }
    double rate;
    try {
      rate = Double.parseDouble(text);
    } catch (NumberFormatException e) {
      rate = 0;
    }
    require(
        rate > 0 && Double.isFinite(rate),
        "--rate must be a number of messages per second or max, not '" + text + "'");
    return rate;
  }

  private static void require(boolean condition, String sentence) throws CliException {
    if (!condition) {
      throw CliException.usage(sentence);
    }
  }

  private static Duration duration(String text) throws CliException {
    try {
      return ValueParser.duration(text);
    } catch (IllegalArgumentException e) {
      throw CliException.usage("'" + text + "' is not a valid duration: it " + e.getMessage());
    }
  }
}
