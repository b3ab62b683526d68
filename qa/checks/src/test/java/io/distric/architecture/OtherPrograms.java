package io.distric.architecture;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps tests that need more than the JDK and Maven out of {@code mvn verify}. */
final class OtherPrograms {

  private static final String TAG = "@Tag(\"all\")";

  private static final Pattern USE =
      Pattern.compile(
          "\\.\\./config/tools|new ProcessBuilder\\(\\s*\"(node|npm|python3?)\""
              + "|\\b(CCompiler|PostgresServer|ShopDatabase|KafkaBroker|MosquittoBroker"
              + "|SeaweedServer|TestProvider|ProviderSignatures)\\b");

  private OtherPrograms() {}

  static List<Finding> check(String path, String text) {
    Matcher use = USE.matcher(text);
    boolean isTest = path.endsWith("Test.java") || path.endsWith("IT.java");
    if (!isTest || text.contains(TAG) || !use.find()) {
      return List.of();
    }
    long line = text.substring(0, use.end()).lines().count();
    return List.of(new Finding(path, line, "add " + TAG + " to the test, for " + use.group()));
  }
}
