# An optional child that is cancelled undoes itself, also while the outer instance finishes.
workflow main
  foreach foreach9 2 parallel
    foreach foreach8 2
      workflow child1 optional
        task task3 undo
      task task5
      if
        finish finish6

world after 87: cancel child1[0][0]
task3[0][0] after 199: code_interrupted
world after 96: lose_worker
