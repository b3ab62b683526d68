workflow main compensate
  repeat repeat8 2
    task task3
    parallel
      steps
        task task4
        if
          escalate escalate5
      steps
        task task6 undo
        commit

world after 104: cancel main
task3[1] after 101: ok
operator after 0: skip
