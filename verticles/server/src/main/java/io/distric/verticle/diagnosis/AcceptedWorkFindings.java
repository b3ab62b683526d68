package io.distric.verticle.diagnosis;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds open instances that a full partition holds up, or that an upgrade affects. */
final class AcceptedWorkFindings {

  private AcceptedWorkFindings() {}

  static List<Finding> of(List<Report> reports) {
    List<Finding> findings = new ArrayList<>();
    Report first = reports.getFirst();
    long sends = reports.stream().mapToLong(it -> it.metrics().sum("distric_sends_waiting")).sum();
    if (sends > 0) {
      findings.add(
          new Finding(
              true,
              sends
                  + " tasks of type message.send wait for room, because open instances fill a"
                  + " partition and its reserve for the messages of workflows",
              "they fail at their time limit. Let instances end, cancel some, or raise"
                  + " coordinate.openInstancesMax or "
                  + first.toRaise("coordinate.openBytesMax")
                  + "; see docs/operate/overload.md"));
    }
    if (!Diagnosis.partitionFigures(reports, "distric_definitions_old").isEmpty()) {
      findings.add(
          new Finding(
              false,
              "open instances or dead letters from before an upgrade have computed labels in"
                  + " 'locality'; their tasks ignore this option if they lack its values",
              "new instances are not affected. Let the old ones end, and see "
                  + first.command("dead-letter list")));
    }
    return findings;
  }

  /** Returns the tasks by partition and type, without those that coordinators run themselves. */
  static Map<Map<String, String>, Long> demandForWorkers(List<Report> reports) {
    var demand = Diagnosis.partitionFigures(reports, "distric_tasks_demand");
    demand
        .keySet()
        .removeAll(Diagnosis.partitionFigures(reports, "distric_tasks_internal").keySet());
    return demand;
  }
}
