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
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric token create|list|revoke|whoami}. */
public final class TokenCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = {
          "Prints a new key for a client.",
          "A key belongs to one namespace. An administrator of the cluster chooses it with"
              + " --namespace."
        },
        arguments = "CLIENT",
        options = "node output --role --days --workflows --task-types --tables --rate --hide-data",
        example = "orders --role client")
    create,

    @VerbSpec(
        description = {
          "Lists all keys without their secrets.",
          "Shows the last use of each key, to the hour."
        },
        options = "node output")
    list,

    @VerbSpec(
        description = {"Makes a key invalid.", "'distric token list' shows the ids."},
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    revoke,

    @VerbSpec(
        description = "Shows the client, the roles and the namespace of your key.",
        options = "node output")
    whoami
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "CLIENT|ID", hidden = true)
  private @Nullable String subject;

  @Option(
      names = "--role",
      split = ",",
      description =
          "What the client may do: client (send messages and signals), viewer (read), operator"
              + " (cancel, retry, drain), author (change rules and workflows), approver (approve"
              + " changes of others), data (change live tables), worker (run tasks), data:erase"
              + " (erase personal data), metrics:read (read the metrics),"
              + " admin (everything). Besides these, a name of your own,"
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

  private final Verb verb;

  private TokenCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            TokenCommand::new,
            "Manages the access keys of clients.",
            "To replace a key, create another one for the same client, and revoke the old one"
                + " when nothing uses it.")
        .ignoring("--role --days ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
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
