# A child that a retry has gone back behind is over, so auto_undo: false keeps its doubt.
workflow main no_auto_undo
  foreach foreach11 2
    foreach foreach8 2
      task task2
      task task3
      workflow child4
        task task7

world after 88: cancel main
task3[0][0] after 4: refused
world after 76: cancel child4[0][0]
task7[0][0] after 113: ok
operator after 0: complete
operator after 0: retry_from foreach11
