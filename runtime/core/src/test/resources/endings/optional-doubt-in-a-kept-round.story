# The undo of the optional doubt must not take the rest of its round along.
workflow main
  parallel
    repeat repeat5 2
      repeat repeat3 2
        task task1 undo
        task task2 undo optional
    task task7

world after 912: cancel main
task2[0][1] after 29: silent
