# The signal comes while the instance stops. After the retry, the unfinished child is undone.
workflow main
  while while7
    workflow child1
      parallel
        task task3 undo
        steps
          task task4 undo
          if
            escalate escalate5

while7 after 12: signal
task3 after 19: busy
