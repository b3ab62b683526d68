package io.distric.verticle.diagnosis;

import io.distric.access.NamespaceInfo;
import io.distric.cause.FindingTopic;
import io.distric.counts.AccidentRise;
import java.util.List;

/** Reports the workflows whose instances end by accident more often than usual. */
public final class AccidentFindings {

  private static final int FINDINGS_MAX = 20;

  private AccidentFindings() {}

  /** Returns a hint for each of the largest rises in a namespace. */
  public static List<Finding> of(List<AccidentRise> rises, String namespace) {
    return rises.stream().limit(FINDINGS_MAX).map(it -> of(it, namespace)).toList();
  }

  private static Finding of(AccidentRise rise, String namespace) {
    String what =
        "%d of the %d instances of workflow '%s' that ended in the last hour have ended by the accident '%s'"
            .formatted(rise.accidents(), rise.ends(), rise.workflow(), rise.reason());
    String filter =
        "--workflow %s --end-reason %s%s"
            .formatted(
                argument(rise.workflow()),
                argument(rise.reason()),
                namespace.equals(NamespaceInfo.DEFAULT) ? "" : " --namespace " + namespace);
    StringBuilder advice =
        new StringBuilder(
            "'distric instance list %s' lists them. Correct the cause".formatted(filter));
    if (rise.failed() > 0) {
      advice
          .append(". 'distric bulk retry %s' continues the dead letters".formatted(filter))
          .append(
              " in their own version; 'distric bulk move --retry' takes them to a corrected one");
    }
    if (rise.failed() < rise.accidents()) {
      advice.append(
          ". 'distric bulk restart %s --status compensated --dry-run' shows what a restart would do"
              .formatted(filter));
    }
    return new Finding(false, what, advice.toString(), FindingTopic.ACCIDENTS);
  }

  private static String argument(String text) {
    return text.matches("[\\w.:-]+") ? text : '"' + text.replaceAll("[\"$`\\\\]", "\\\\$0") + '"';
  }
}
