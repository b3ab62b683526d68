package io.distric.workflow.ledger;

import io.distric.workflow.plan.WorkflowLanguage;
import java.util.SplittableRandom;

/** Random workflows in several versions, with the stories that run them. */
interface Plot extends WorkflowLanguage {

  String text(int version);

  /** Runs one story, during which the engine rises from one level to another. */
  Journal tell(Partition partition, SplittableRandom random, int firstLevel, int lastLevel);
}
