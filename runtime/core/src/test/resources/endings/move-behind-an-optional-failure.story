# A move adds no undo to an optional element that has already failed and ended.
workflow main
  foreach foreach8 2 parallel
    foreach foreach7 2 optional
      task task2 undo
      foreach foreach6 2 optional
        task task4 later_undo optional
        task task5

task2[0][0] after 16: answer_lost
task5[1][1][1] after 30: refused
world after 200: move
