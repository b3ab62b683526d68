package io.distric.architecture;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps tests that need more than the JDK and Maven, or need Linux, out of {@code mvn verify}. */
final class OtherPrograms {

  private static final String TAG = "@Tag(\"all\")";

  private static final Pattern USE =
      Pattern.compile(
          "\\.\\./config/tools|new ProcessBuilder\\(\\s*\"(node|npm|python3?)\""
              + "|\\b(CCompiler|PostgresServer|ShopDatabase|KafkaBroker|MosquittoBroker"
              + "|MariaServer|SeaweedServer|TestProvider|ProviderSignatures)\\b");

  private static final String LINUX_TAG = "@Tag(\"linux\")";

  private static final Pattern LINUX_USE =
      Pattern.compile("\\bsetsid\\b|\"/proc/|\"127\\.0\\.0\\.(?!1\")\\d+\"");

  private OtherPrograms() {}

  static List<Finding> check(String path, String text) {
    List<Finding> programs = check(path, text, USE, TAG);
    return programs.isEmpty() ? check(path, text, LINUX_USE, LINUX_TAG) : programs;
  }

  private static List<Finding> check(String path, String text, Pattern uses, String tag) {
    Matcher use = uses.matcher(text);
    boolean isTest = path.endsWith("Test.java") || path.endsWith("IT.java");
    if (!isTest || text.contains(TAG) || text.contains(tag) || !use.find()) {
      return List.of();
    }
    long line = text.substring(0, use.end()).lines().count();
    return List.of(new Finding(path, line, "add " + tag + " to the test, for " + use.group()));
  }
}
