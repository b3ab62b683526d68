package io.distric.verticle.launch;

import io.distric.security.HostAuthorities;
import io.distric.security.JdkProxy;
import io.distric.verticle.cli.Cli;
import io.distric.verticle.erasure.RestoredErasures;
import io.distric.verticle.process.HttpSelectors;
import io.distric.verticle.process.Logging;
import io.distric.verticle.process.NameCaches;
import io.distric.verticle.process.ProcessSettings;
import io.distric.verticle.process.UnsafeWarning;
import io.distric.verticle.process.Utf8Locale;
import java.io.IOException;

/** Runs the commands of the jar. */
public final class Main {

  private Main() {}

  /** Runs the given command, and ends the process with its exit code. */
  public static void main(String[] arguments) throws IOException {
    Utf8Locale.ensure(arguments);
    Utf8Locale.applyToOutput();
    UnsafeWarning.turnOff();
    HostAuthorities.install();
    NameCaches.shorten();
    // Plugins that use the JDK's HTTP client can set the header Host.
    System.getProperties().putIfAbsent("jdk.httpclient.allowRestrictedHeaders", "host");
    JdkProxy.allowLogins();
    boolean runsVerticle = arguments.length > 0 && arguments[0].equals("run");
    if (runsVerticle) {
      ProcessSettings.logForVerticle();
    } else {
      Logging.warningsOnly();
    }
    ProcessSettings.setStartedByMain();
    int exitCode = run(arguments);
    Logging.flush();
    // 'run' returns while its verticles still stop, and they may need their HTTP clients for this.
    if (!runsVerticle) {
      HttpSelectors.end();
    }
    System.exit(exitCode);
  }

  /** Runs the given command in this process, and returns its exit code. */
  public static int run(String[] arguments) {
    return Cli.run(
        arguments,
        new ProcessLauncher(),
        ProcessLauncher::join,
        ProcessLauncher::work,
        RestoredErasures::new);
  }
}
