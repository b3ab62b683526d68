workflow main
  foreach foreach8 2 parallel
    task task2
    if
      fail fail3

task2[1] after 8: code_cancelled
