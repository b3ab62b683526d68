# Only a commit that its branch has passed keeps the task.
workflow main
  task task2
  commit
  parallel
    steps
      task task4 read_only
      task task5
    steps
      task task6 undo
      commit

task5 after 2: code_cancelled
