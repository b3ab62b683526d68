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
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric audit list|export|verify}. */
@Command(
    description = {
      "Shows who changed what: rules, workflows, access keys, workflow instances, coordinators.",
      "list: prints the records, oldest first.",
      "export: prints each record as a line of JSON, with its hashes.",
      "verify: checks that no record was changed or removed, and prints the hash of the newest one."
          + " Keep the hash outside of the cluster and pass it later with --known: this proves that"
          + " the end of the log was not replaced either."
    })
public final class AuditCommand implements CliCommand {

  enum Verb {
    list,
    export,
    verify
  }

  enum Kind {
    catalog,
    keys,
    action
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.list;

  @Option(
      names = "--after",
      paramLabel = "NUMBER",
      description = "list, export: only records with a higher number.")
  private long after;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "list, export: only records of this kind: ${COMPLETION-CANDIDATES}.")
  private @Nullable Kind kind;

  @Option(names = "--follow", description = "export: keep running, and print new records.")
  private boolean follow;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "verify: check an export instead of the log of a node.")
  private @Nullable Path file;

  @Option(
      names = "--known",
      paramLabel = "HASH",
      description = "Hash that an earlier run of verify printed.")
  private @Nullable String known;

  @Override
  public int run(Session session) throws Exception {
    checkOptions();
    Terminal terminal = session.terminal();
    switch (verb) {
      case list ->
          new ItemList("number", "created_at", "who", "from", "what", "details")
              .print(terminal, output, records());
      case export -> export(terminal);
      case verify -> terminal.print(verify());
    }
    return ExitCode.OK;
  }

  private void checkOptions() throws CliException {
    if (follow && verb != Verb.export) {
      throw CliException.usage("--follow is an option of 'distric audit export'");
    }
    if (file != null && verb != Verb.verify) {
      throw CliException.usage("--file is an option of 'distric audit verify'");
    }
    if (verb == Verb.verify && (after != 0 || kind != null)) {
      throw CliException.usage("verify checks all records; leave out --after and --kind");
    }
  }

  private Listing<AuditEntry> records() throws Exception {
    return node.client().access().audit(after, kindWord()).pageSize(AuditExport.PAGE_SIZE);
  }

  private @Nullable String kindWord() {
    return kind == null ? null : kind.name();
  }

  private void export(Terminal terminal) throws Exception {
    AuditExport export = new AuditExport(node.client().access(), terminal, after, kindWord());
    export.printNew();
    if (follow) {
      export.follow();
    }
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
