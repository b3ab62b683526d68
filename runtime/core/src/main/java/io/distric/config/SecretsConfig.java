package io.distric.config;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Values for {@code secret("name")}, see {@code docs/workflows/secrets.md}. Section {@code
 * secrets}.
 *
 * @param dir folder with one file for each secret; empty: only the variables {@code
 *     DISTRIC_SECRET_NAME}, and stores in plugins
 * @param hosts restricts secrets to HTTP and SMTP with some hosts, such as {@code
 *     pay_token=https://pay.example https://*.pay.example,mail_key=mail.example:8443}. A host
 *     without {@code https://} also allows HTTP. Only a listed secret can go to a host from data.
 *     No task can use a secret whose list is empty
 */
public record SecretsConfig(@Default("") String dir, @Default("") String hosts) {

  /** Start of the names of environment variables that contain a secret. */
  public static final String VARIABLE_PREFIX = "DISTRIC_SECRET_";

  /** An entry in a list of hosts. */
  static final String HOST = "(https://)?((\\*\\.)?[\\w.-]++|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?";

  private static final Pattern RESTRICTION = Pattern.compile("[\\w.-]+=( *" + HOST + ")*");

  public SecretsConfig {
    new Constraints()
        .require(
            ValueParser.list(hosts).stream().allMatch(RESTRICTION.asMatchPredicate()),
            "hosts",
            "must be a list such as pay_token=https://pay.example"
                + " *.pay.example,mail_key=mail.example:8443")
        .verify();
  }

  /** Returns the allowed hosts, separated by spaces, by the name of the secret. */
  public Map<String, String> hostMap() {
    return ValueParser.map(hosts);
  }

  /** Returns the environment variables of this process, which can contain secrets. */
  public static Map<String, String> variables() {
    return System.getenv();
  }
}
