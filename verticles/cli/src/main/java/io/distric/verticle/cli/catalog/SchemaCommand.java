package io.distric.verticle.cli.catalog;

import io.distric.client.ChangeOptions;
import io.distric.client.Definition;
import io.distric.client.model.CatalogChange;
import io.distric.client.model.CatalogItem;
import io.distric.client.model.ItemOutcome;
import io.distric.dsl.read.RulesSchema;
import io.distric.verticle.cli.client.NodeOption;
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
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric schema [push FILE|list|delete ID]}. */
public final class SchemaCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = {
          "Prints the JSON Schema of rules and workflows in YAML or JSON.",
          "Editors with a YAML language server use it if the file begins with #"
              + " yaml-language-server: $$schema=rules.schema.json."
        },
        example = "> rules.schema.json")
    rules,

    @VerbSpec(
        description = {
          "Stores the types of Protobuf messages in the catalog.",
          "Create the file with protoc --include_imports --descriptor_set_out=FILE."
        },
        arguments = "FILE",
        options = "node output --id",
        example = "shop.binpb")
    push,

    @VerbSpec(description = "Lists the stored files of Protobuf types.", options = "node output")
    list,

    @VerbSpec(
        description = "Deletes a stored file of Protobuf types.",
        arguments = "ID",
        options = "node",
        example = "shop")
    delete
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "FILE|ID", hidden = true)
  private @Nullable String subject;

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "Id in the catalog; default: the name of the file.")
  private @Nullable String id;

  private final Verb verb;

  private SchemaCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            SchemaCommand::new,
            "Prints the JSON Schema of rules, or manages the types of Protobuf messages. The"
                + " default verb is rules.")
        .ignoring("node output --id ARGUMENTS")
        .byDefault(Verb.rules);
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    switch (verb) {
      case rules -> terminal.print(RulesSchema.text().stripTrailing());
      case push -> {
        return push(terminal);
      }
      case list ->
          new ItemList("id", "version", "messages")
              .print(terminal, output, node.client().catalog().descriptors().list());
      case delete -> {
        String set = CliException.required(subject, "delete needs an id, see distric schema list");
        CatalogChange answer =
            node.client().catalog().descriptors().delete(set, ChangeOptions.NONE);
        terminal.print(answer.json().toString());
        return ProposalCommand.tellIfWaitingForApproval(terminal, answer.proposal());
      }
    }
    return ExitCode.OK;
  }

  private int push(Terminal terminal) throws Exception {
    Path file =
        Path.of(
            CliException.required(subject, "push needs a file: distric schema push shop.binpb"));
    byte[] set = Files.readAllBytes(file);
    String name = String.valueOf(file.getFileName()).replaceFirst("\\.[^.]*$", "");
    ItemOutcome answer =
        node.client()
            .catalog()
            .descriptors()
            .put(id == null ? name : id, Definition.descriptorSet(set), ChangeOptions.NONE);
    terminal.print(
        answer
            .item()
            .filter(stored -> !output.json())
            .map(SchemaCommand::describe)
            .orElseGet(() -> AnswerJson.of(answer).encode()));
    return ProposalCommand.tellIfWaitingForApproval(terminal, answer.proposal());
  }

  private static String describe(CatalogItem set) {
    return "version %d of '%s' has these messages:%n%s"
        .formatted(set.version(), set.id(), String.join("\n", set.messageTypes()));
  }
}
