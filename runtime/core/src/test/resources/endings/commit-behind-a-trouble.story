# The trouble of one element stops the other one before its commit, so undo_on undoes that round.
workflow main
  foreach foreach6 2 parallel
    while while5
      task task1
      repeat repeat4 2
        task task2 undo
        commit
        task task3
  on_failure
    task alert8

while5[0] after 107: undo_signal
while5[1] after 29: signal
task1[1] after 6: ok
alert8 after 182: ok
