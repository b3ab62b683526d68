package io.distric.verticle.cli.node;

import io.distric.api.ProblemCode;
import io.distric.membership.packet.KeyRing;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric gossip keys}. */
final class GossipKeysCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Prints a new key, or adds it to the file in --keyring.",
        options = "output --keyring",
        example = "--keyring gossip.keys")
    generate,

    @VerbSpec(
        description = {
          "Adds a key that it reads from standard input.",
          "Members decrypt with it, but do not encrypt with it yet."
        },
        options = "output --keyring",
        example = "--keyring gossip.keys < new.key")
    install,

    @VerbSpec(
        description = "Encrypts with this key from now on.",
        arguments = "NAME",
        options = "output --keyring",
        example = "3fa1c29b --keyring gossip.keys")
    use,

    @VerbSpec(
        description = "Deletes a key.",
        arguments = "NAME",
        options = "output --keyring",
        example = "3fa1c29b --keyring gossip.keys")
    remove,

    @VerbSpec(
        description = "Lists the names of the keys. The first one encrypts.",
        options = "output --keyring",
        example = "--keyring gossip.keys")
    list
  }

  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", hidden = true)
  private @Nullable String name;

  @Option(names = "--keyring", paramLabel = "FILE", description = "File with one key per line.")
  private @Nullable Path file;

  private final Verb verb;

  private GossipKeysCommand(Verb verb) {
    this.verb = verb;
  }

  static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            GossipKeysCommand::new,
            "Creates and changes the encryption keys of gossip. Members read the file every"
                + " second.",
            "To replace a key without losing packets: install the new key on all members,"
                + " then use it on all members, then remove the old key.")
        .ignoring("ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    try {
      switch (verb) {
        case generate -> generate(terminal);
        case install -> save(terminal, ring(true).install(fromInput(terminal)));
        case use -> save(terminal, ring(false).use(named()));
        case remove -> save(terminal, ring(false).remove(named()));
        case list -> print(terminal, ring(false));
      }
    } catch (IllegalArgumentException e) {
      throw CliException.of(ProblemCode.USAGE, String.valueOf(e.getMessage()), ExitCode.CONFLICT);
    }
    return ExitCode.OK;
  }

  private void generate(Terminal terminal) throws IOException, CliException {
    byte[] secret = new byte[KeyRing.KEY_BYTES];
    new SecureRandom().nextBytes(secret);
    String key = Base64.getEncoder().encodeToString(secret);
    if (file == null) {
      terminal.print(key);
    } else {
      save(terminal, ring(true).install(key));
    }
  }

  /** Reads the key from standard input: other users of the machine can see arguments. */
  private String fromInput(Terminal terminal) throws IOException {
    byte[] line = terminal.in().readNBytes(1024);
    return new String(line, StandardCharsets.UTF_8).strip();
  }

  private String named() throws CliException {
    return CliException.required(
        name, "give the NAME of a key; 'distric gossip keys list --keyring FILE' shows the names");
  }

  private Path file() throws CliException {
    return CliException.required(file, "give --keyring FILE");
  }

  private KeyRing ring(boolean mayBeMissing) throws IOException, CliException {
    if (!Files.exists(file())) {
      if (mayBeMissing) {
        return KeyRing.NONE;
      }
      throw CliException.of(
          ProblemCode.FILE_UNREADABLE,
          "there is no key file "
              + file()
              + "; create it with 'distric gossip keys generate --keyring FILE'",
          ExitCode.NOT_FOUND);
    }
    return KeyRing.parse(Files.readString(file()));
  }

  /** Replaces the file atomically, because members may read it at any time. */
  private void save(Terminal terminal, KeyRing ring) throws IOException, CliException {
    Path target = file().toAbsolutePath();
    Path folder = target.getParent();
    Files.createDirectories(folder == null ? target : folder);
    Path temporary =
        Files.createTempFile(
            folder,
            ".keys",
            ".tmp",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try {
      Files.writeString(temporary, ring.spell());
      if (Files.exists(target) && Files.getOwner(temporary).getName().equals("root")) {
        // The user of the node has to read the file after root has changed it.
        Files.setOwner(temporary, Files.getOwner(target));
      }
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
    print(terminal, ring);
  }

  private void print(Terminal terminal, KeyRing ring) {
    List<String> names = ring.names();
    if (output.json() || output.names()) {
      names.forEach(
          one ->
              terminal.print(
                  output.names()
                      ? one
                      : "{\"key\":\"%s\",\"seals\":%s}"
                          .formatted(one, one.equals(names.getFirst()))));
      return;
    }
    Table table = new Table("KEY", "USE");
    names.forEach(
        one -> table.row(one, one.equals(names.getFirst()) ? "encrypt, decrypt" : "decrypt"));
    table.print(terminal);
  }
}
