# A cancellation must not undo the steps before an element that is left to an operator.
workflow main
  repeat repeat7 2
    task task1 undo
    foreach foreach6 2 keep_going
      task task2 undo
      if
        escalate escalate3

world after 32: cancel main
task2[0][1] after 172: ok
