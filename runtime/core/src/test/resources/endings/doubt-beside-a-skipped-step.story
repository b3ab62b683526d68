# The repair of another step must not turn a doubt into a refusal behind a doubt.
workflow main
  parallel
    steps
      parallel
        steps
          task task3 read_only
          if
            escalate escalate4
        task task6 undo
          on_refusal
    task task8 undo

task6 after 52: answer_lost
task6 after 23: answer_lost
task8 after 96: answer_lost
task8 after 189: code_cancelled
operator after 0: skip
