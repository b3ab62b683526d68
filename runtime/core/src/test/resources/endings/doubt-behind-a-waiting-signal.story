# The signal ends the wait at the retry, and must not hide the doubt in its block.
workflow main
  while while8
    workflow child2
      parallel
        task task3 undo
        task task4

task3 after 59: silent
task4 after 6: request_lost
