# Of two independent ends, the first one counts. A delay can change which one that is.
workflow main
  parallel
    if
      task task3 read_only
      repeat repeat7 2
        task task5 undo
    repeat repeat11 2 optional
      task task9 undo
      task task10 undo

task5[0] after 232: request_lost
undo_task9[1] after 15: code_cancelled
task10[1] after 58: request_lost
