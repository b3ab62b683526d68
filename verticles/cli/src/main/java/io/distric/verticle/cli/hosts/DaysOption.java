package io.distric.verticle.cli.hosts;

import io.distric.verticle.cli.session.CliException;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The time for which new certificates of hosts are valid. */
final class DaysOption {

  @Option(
      names = "--days",
      paramLabel = "N",
      description = "Days for which the certificates are valid, at most 3650; default: 365.")
  private int days = 365;

  Duration validity() throws CliException {
    if (days < 1 || days > Authority.DAYS) {
      throw CliException.usage("--days is %d, but must be 1 to %d".formatted(days, Authority.DAYS));
    }
    return Duration.ofDays(days);
  }
}
