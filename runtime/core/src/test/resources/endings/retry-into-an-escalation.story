# No request is sent behind an end, also not for a task with a doubt.
workflow main
  parallel
    steps
      parallel
        steps
          task task2
          if
            escalate escalate3
        task task5
          on_refusal
    task task6 undo

task6 after 14: code_interrupted
operator after 0: complete
