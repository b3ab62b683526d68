package io.distric.verticle.cli.client;

import io.distric.client.Listing;
import io.distric.client.json.Json;
import io.distric.client.model.AuditEntry;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric audit list|export|verify}. */
public final class AuditCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Prints the records, oldest first.",
        options = "node output --after --kind",
        example = "--kind catalog")
    list,

    @VerbSpec(
        description = "Prints each record as a line of JSON, with its hashes.",
        options = "node --after --kind --follow",
        example = "> audit.jsonl")
    export,

    @VerbSpec(
        description = {
          "Checks that no record was changed or removed.",
          "Prints the hash of the newest record. Keep the hash outside of the cluster and"
              + " pass it later with --known: this proves that the end of the log was not replaced"
              + " either."
        },
        options = "node --file --known",
        example = "--file audit.jsonl")
    verify
  }

  enum Kind {
    catalog,
    keys,
    action
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Option(
      names = "--after",
      paramLabel = "NUMBER",
      description = "Only records with a higher number.")
  private long after;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "Only records of this kind: ${COMPLETION-CANDIDATES}.")
  private @Nullable Kind kind;

  @Option(names = "--follow", description = "Keep running, and print new records.")
  private boolean follow;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "Check an export instead of the log of a node.")
  private @Nullable Path file;

  @Option(
      names = "--known",
      paramLabel = "HASH",
      description = "Hash that an earlier run of verify printed.")
  private @Nullable String known;

  private final Verb verb;

  private AuditCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            AuditCommand::new,
            "Shows who changed what: rules, workflows, access keys, workflow instances,"
                + " coordinators.")
        .ignoring("output --known");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    switch (verb) {
      case list ->
          new ItemList("number", "created_at", "who", "from", "what", "details")
              .print(terminal, output, records());
      case export -> {
        return export(terminal);
      }
      case verify -> terminal.print(verify());
    }
    return ExitCode.OK;
  }

  private Listing<AuditEntry> records() throws Exception {
    return node.client().access().audit(after, kindWord()).pageSize(AuditExport.PAGE_SIZE);
  }

  private @Nullable String kindWord() {
    return kind == null ? null : kind.name();
  }

  private int export(Terminal terminal) throws Exception {
    AuditExport export = new AuditExport(node.client().access(), terminal, after, kindWord());
    boolean whole = export.printNew();
    if (follow) {
      export.follow();
    }
    return whole ? ExitCode.OK : ExitCode.FAILED;
  }

  private String verify() throws Exception {
    AuditChain chain = new AuditChain(known, file != null);
    if (file == null) {
      for (AuditEntry record : records()) {
        chain.add(record);
      }
    } else {
      read(file, chain);
    }
    return chain.result();
  }

  private static void read(Path export, AuditChain chain) throws CliException {
    long number = 0;
    try (BufferedReader lines = Files.newBufferedReader(export)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        number++;
        if (!line.isBlank()) {
          chain.add(new AuditEntry(Json.parseObject(line)));
        }
      }
    } catch (IOException e) {
      throw CliException.usage("cannot read the file '%s': %s".formatted(export, e));
    } catch (RuntimeException e) {
      throw CliException.usage(
          "line %d of '%s' is not from 'distric audit export': %s"
              .formatted(number, export, e.getMessage()));
    }
  }
}
