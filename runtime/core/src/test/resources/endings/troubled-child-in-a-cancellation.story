# A cancellation that undoes nothing must not hide the trouble of a child that ends meanwhile.
workflow main no_auto_undo
  workflow child3 optional
    foreach foreach6 3 keep_going
      if
        escalate escalate4
      task task5 undo

world after 435: cancel main
world after 334: cancel child3
task5[0] after 112: silent
operator after 0: skip
