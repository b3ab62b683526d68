# A delay changes the undos only because the move then comes before the first block ends.
workflow main
  task task3 read_only
  repeat repeat9 2
    while while6
      task task5 later_undo

while6[0] after 27: undo_signal
while6[1] after 462: undo_signal
world after 116: move
