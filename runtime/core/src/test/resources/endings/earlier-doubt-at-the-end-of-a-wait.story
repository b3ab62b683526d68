# The end of the wait must not undo the second booking for the doubt of the first one.
workflow main compensate
  foreach foreach8 2
    task task1 undo
    while while4 55
      task task2 later_undo
      timer timer3 93
    task task7
    commit

world after 130: cancel main
task2[1] after 145: ok
operator after 0: move
