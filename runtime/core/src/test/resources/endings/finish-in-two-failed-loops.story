# After the retry, the two failed elements must not wait for each other before their finish.
workflow main
  foreach foreach5 2 parallel
    foreach foreach4 2 keep_going
      task task1
      if
        finish finish2

task1[0][0] after 25: refused
task1[0][1] after 32: worker_lost
task1[1][0] after 55: worker_lost
task1[1][0] after 2: code_interrupted
operator after 0: retry
operator after 0: retry
