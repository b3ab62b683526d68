package io.distric.verticle.cli.catalog;

import io.distric.verticle.cli.author.RuleFiles;
import io.distric.verticle.cli.client.NodeClient;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric apply -f FILE|DIR [--prune] [--dry-run]}. */
@Command(
    description = "Applies rules and workflows to a node. If one has an error, none is applied.")
public final class ApplyCommand implements CliCommand {

  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = {"-f", "--file"},
      required = true,
      paramLabel = "FILE|DIR")
  private Path path = Path.of(".");

  @Option(names = "--dry-run", description = "Only print the changes.")
  private boolean dryRun;

  @Option(
      names = "--prune",
      description =
          "Delete rules and workflows that were applied earlier, but are not in these files.")
  private boolean prune;

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    RuleFiles.warnOfSkipped(path, terminal);
    Bundle bundle = Bundle.of(RuleFiles.under(path));
    String query = "?dry_run=" + dryRun + "&prune=" + prune;
    byte[] body = bundle.text().getBytes(StandardCharsets.UTF_8);
    HttpResponse<String> answer;
    try {
      answer = node.client().post("/api/v1/catalog" + query, "application/yaml", body);
    } catch (CliException e) {
      List<JsonObject> placed = e.diagnostics().stream().map(bundle::withOriginalPosition).toList();
      throw CliException.withDiagnostics(String.valueOf(e.getMessage()), e.exitCode(), placed);
    }
    print(terminal, bundle, answer);
    ProposalCommand.tellIfWaitingForApproval(terminal, answer);
    return ExitCode.OK;
  }

  /** Prints the warnings for people, and the whole answer for programs. */
  private static void print(Terminal terminal, Bundle bundle, HttpResponse<String> answer)
      throws CliException {
    JsonObject result = NodeClient.json(answer);
    List<JsonObject> placed = new ArrayList<>(bundle.warnings());
    result.getJsonArray("diagnostics", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .map(bundle::withOriginalPosition)
        .forEach(placed::add);
    if (placed.isEmpty()) {
      terminal.print(answer.body());
      return;
    }
    placed.forEach(warning -> terminal.err().println(bundle.print(warning)));
    terminal.print(result.put("diagnostics", new JsonArray(placed)).encode());
  }
}
