# The undo that a move adds must not read the values of the next round.
workflow main compensate
  while while6
    while while4
      repeat repeat3 2
        task task1 later_undo
        task task2 undo

while6 after 53: never
while4 after 31: signal
world after 87: move
