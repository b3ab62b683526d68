workflow main
  foreach each 1
    while while3
      task task2 undo
    while while7
      task task5 undo
      task task6
    task task9 undo
    approval approval12

task6 after 6: refused
