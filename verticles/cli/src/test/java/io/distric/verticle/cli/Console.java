package io.distric.verticle.cli;

import io.distric.config.LoadedConfig;
import io.distric.config.NodeConfig;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.erasure.RestoredErasures;
import io.distric.verticle.node.MemberPlan;
import io.distric.verticle.node.NodeLauncher;
import io.distric.verticle.node.RunningMember;
import io.distric.verticle.node.RunningNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs commands and records their output. */
public final class Console {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final NodeLauncher launcher;
  private Supplier<InputStream> input = () -> new ByteArrayInputStream(new byte[0]);

  /** Creates a console without input. */
  public Console() {
    this(Console::refuse);
  }

  Console(NodeLauncher launcher) {
    this.launcher = launcher;
  }

  private static RunningNode refuse(NodeConfig config) throws IOException {
    throw new IOException("port " + config.http().port() + " is taken");
  }

  private static RunningMember refuse(NodeConfig config, MemberPlan plan, Consumer<String> lines)
      throws IOException {
    throw new IOException("port " + config.ports().gossip() + " is taken");
  }

  private static RunningMember refuse(LoadedConfig loaded, boolean agent) throws IOException {
    throw new IOException("no coordinator runs");
  }

  /** Sets the content of standard input. */
  public Console input(String text) {
    return input(text.getBytes(StandardCharsets.UTF_8));
  }

  Console input(byte[] bytes) {
    input = () -> new ByteArrayInputStream(bytes);
    return this;
  }

  /** Sets standard input for one command. */
  public Console input(InputStream stream) {
    input = () -> stream;
    return this;
  }

  /** Runs a command with arguments that are separated by spaces. */
  public int run(String line) {
    return run(List.of(line.split(" ")));
  }

  int run(List<String> words) {
    return run(words, out);
  }

  int run(List<String> words, OutputStream output) {
    out.reset();
    err.reset();
    Terminal terminal =
        new Terminal(
            input.get(),
            new PrintStream(output, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false);
    return new Cli(
            new Session(
                terminal, launcher, Console::refuse, Console::refuse, RestoredErasures::new))
        .run(words);
  }

  public String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  public String err() {
    return err.toString(StandardCharsets.UTF_8);
  }
}
