package io.distric.verticle.cli.client;

import io.distric.client.Access;
import io.distric.client.model.AccessKey;
import io.distric.client.model.KeyScope;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric token create|list|revoke|whoami}. */
@Command(
    description = {
      "Manages the access keys of clients.",
      "create CLIENT --role ROLE: prints a new key. list: shows all keys without their secrets."
          + " revoke ID: makes a key invalid. whoami: shows the client, the roles and the namespace"
          + " of your key.",
      "A key belongs to one namespace. An administrator of the cluster chooses it with"
          + " --namespace.",
      "To replace a key, create another one for the same client, and revoke the old one when"
          + " nothing uses it: list shows the last use of each key, to the hour."
    })
public final class TokenCommand implements CliCommand {

  enum Verb {
    create,
    list,
    revoke,
    whoami
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.list;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "CLIENT|ID",
      description = "Name of the client that gets the key, or id of the key to revoke.")
  private @Nullable String subject;

  @Option(
      names = "--role",
      split = ",",
      description =
          "What the client may do: client (send messages and signals), viewer (read), operator"
              + " (cancel, retry, drain), author (change rules and workflows), approver (approve"
              + " changes of others), data (change live tables), worker (run tasks), data:erase"
              + " (erase personal data), admin (everything). Besides these, a name of your own,"
              + " such as finance, allows to answer waits with this role. Can be repeated.")
  private List<String> roles = List.of();

  @Option(names = "--days", description = "Number of days until the key expires. Default: never.")
  private @Nullable Integer days;

  @Option(
      names = "--workflows",
      paramLabel = "NAME",
      description =
          "Limits the roles client, viewer and operator to these workflows, separated by"
              + " commas. A name can end with *, as in 'shop_*'. Default: all.")
  private List<String> workflows = List.of();

  @Option(
      names = "--task-types",
      paramLabel = "NAME",
      description = "Limits the role worker to these task types, such as 'shop.*'. Default: all.")
  private List<String> taskTypes = List.of();

  @Option(
      names = "--tables",
      paramLabel = "NAME",
      description = "Limits the role data to these live tables. Default: all.")
  private List<String> tables = List.of();

  @Option(
      names = "--rate",
      description =
          "Limits the messages, starts and signals of the key at each coordinator, such as 100/1s."
              + " Default: no limit.")
  private @Nullable String rate;

  @Option(
      names = "--hide-data",
      description =
          "Hides inputs, payloads, results, states, error texts and log lines from the key. Only"
              + " for the roles viewer and operator.")
  private boolean hideData;

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (verb != Verb.create && (hideData || !scope().equals(KeyScope.NONE))) {
      throw CliException.usage("only create takes a scope; to change one, create a new key");
    }
    switch (verb) {
      case create -> create(terminal);
      case list ->
          new ItemList(
                  "token_id",
                  "client",
                  "roles",
                  "created_at",
                  "expires_at",
                  "used_at",
                  "scope",
                  "namespace")
              .print(terminal, output, node.client().access().keys());
      case revoke -> revoke(terminal);
      case whoami ->
          new ItemList("client", "roles", "scope", "namespace")
              .print(terminal, output, List.of(node.client().access().identity()));
    }
    return ExitCode.OK;
  }

  private void create(Terminal terminal) throws CliException {
    String client =
        CliException.required(
            subject,
            "create needs the name of a client: distric token create orders --role client");
    if (roles.isEmpty()) {
      throw CliException.usage("create needs --role, for example --role client");
    }
    Instant expiresAt = days == null ? null : Instant.now().plus(days, ChronoUnit.DAYS);
    Access access = node.client().access();
    AccessKey token =
        hideData
            ? access.createKeyWithoutData(client, roles, expiresAt, scope())
            : access.createKey(client, roles, expiresAt, scope());
    // Only the key, so that scripts can store the output in a file.
    terminal.print(output.json() ? AnswerJson.of(token).encode() : token.secret().orElseThrow());
  }

  private KeyScope scope() {
    return new KeyScope(names(workflows), names(taskTypes), names(tables), rate);
  }

  /** Keeps empty names, which the node refuses. Otherwise, "," would give a key for all names. */
  private static List<String> names(List<String> options) {
    return options.stream().flatMap(it -> Stream.of(it.split(",", -1))).map(String::strip).toList();
  }

  private void revoke(Terminal terminal) throws CliException {
    String id =
        CliException.required(subject, "revoke needs the id of a key, see distric token list");
    AccessKey token = node.client().access().revokeKey(id);
    terminal.print(
        output.json()
            ? AnswerJson.of(token).encode()
            : "key %s of client '%s' is revoked".formatted(id, token.client()));
  }
}
