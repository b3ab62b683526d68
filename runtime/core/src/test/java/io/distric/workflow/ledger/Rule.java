package io.distric.workflow.ledger;

/** The ways in which a story can go wrong. */
enum Rule {
  /** Two undos with different keys have reached one effect. */
  UNDONE_TWICE,
  /** An undo has other values than its effect. */
  UNDONE_WITH_OTHER_VALUES,
  /** An effect of {@code on failure} was undone. */
  UNDONE_IN_ON_FAILURE,
  /** An effect was undone before a point of no return, without the order of an operator. */
  UNDONE_BEFORE_POINT,
  /** A loop with {@code keep_going} has failed, but has given no dead letter. */
  FAILED_ELEMENTS_HIDDEN,

  /** An instance is compensated or cancelled, but an effect with an undo stands. */
  LEFT_BY_COMPENSATION,
  /** An {@code undo_on} has finished, but an effect with an undo stands. */
  LEFT_BY_UNDO_ON,
  /** A task has started, or the instance has completed, behind an effect that was undone. */
  WENT_ON_FROM_UNDONE,
  /** A task has started although a compensation is unfinished or has failed. */
  WENT_ON_IN_COMPENSATION,
  /** A compensation has failed although each undo was possible and has succeeded. */
  FAILED_WITHOUT_CAUSE,
  /** An effect that stands was sent again with another key. */
  NEW_KEY_FOR_SAME_EFFECT,
  /** A default key was sent with two bodies. */
  KEY_WITH_TWO_BODIES,
  /** The key of an undone effect was sent again. */
  OLD_KEY_AFTER_UNDO,
  /** A task behind an undone one was sent again with its key. */
  OLD_KEY_BEHIND_UNDO,
  /** A task of {@code on failure} has the key that it had for an earlier failure. */
  OLD_KEY_FOR_NEW_FAILURE,
  /** A key that the task sets itself was changed. */
  OWN_KEY_CHANGED,
  /** A request has another key than before the restore of a backup. */
  NEW_KEY_AFTER_RESTORE,
  /** A step has started after a {@code finish} of its workflow. */
  WENT_ON_AFTER_FINISH,
  /** A {@code finish} has undone a task, or has not completed the workflow with its output. */
  FINISHED_WRONGLY,
  /** One place has started its detached workflow twice. */
  STARTED_TWICE,
  /** A detached workflow has not started although its step has completed, or was stopped. */
  DETACHED_LOST,
  /** A task was sent again with another value of {@code clock()}. */
  CLOCK_CHANGED,
  /** A balance is not the sum of the used payments, and no dry run has said so. */
  WRONG_BALANCE,
  /** A retry after {@code repeat_max} has run a round with effects again. */
  LOOP_WENT_BACK,
  /** A move has another outcome than its dry run. */
  DRY_RUN_DIFFERS,
  /** A payment has an answer that was given for another wait of its round. */
  ANSWER_FOR_OTHER_STEP,
  /** A payment has an answer that was given for another claim. */
  ANSWER_FOR_OTHER_ROUND,
  /** An accepted signal was not used, and no operator's action has dropped and reported it. */
  SIGNAL_LOST,
  /** Two waits have taken one signal, which was not repeated after a restart. */
  SIGNAL_USED_TWICE,
  /** A confirmed request was neither used nor listed, and its sender has not let it be dropped. */
  REQUEST_LOST,
  /** A confirmed request was used or listed more than once. */
  REQUEST_DOUBLED,
  /** A request with {@code drop} was listed. */
  DROPPED_REQUEST_LISTED,
  /** A replica that has read the snapshot and the log has another state. */
  REPLICA_DIFFERS,
  /** A signal was used while an older one waited. */
  SIGNAL_OVERTAKEN,
  /** One claim has two standing payments with different keys. */
  PAID_TWICE,
  /** A block {@code on refusal} has run without a refusal, or by itself behind a doubt. */
  BLOCK_WITHOUT_CLEAR_REFUSAL,
  /** A block {@code on refusal} has run although an effect of its task stands. */
  BLOCK_BESIDE_EFFECT,
  /** An effect was undone after a refusal behind a doubt, before the doubt was settled. */
  UNDONE_BEHIND_DOUBT,
  /** A step behind a refusal behind a doubt has run, before an operator has acted. */
  WENT_ON_BEHIND_DOUBT,
  /** A start with a used key has a wrong receipt, or its other input has not one dead letter. */
  REQUEST_NOT_KEPT_ONCE,
  /** A dead letter with {@code input_differs} has run a step, or has accepted a repair. */
  KEPT_REQUEST_RAN,
  /** The instance does not end although all requests succeed. */
  NO_END,
  INTERNAL_ERROR
}
