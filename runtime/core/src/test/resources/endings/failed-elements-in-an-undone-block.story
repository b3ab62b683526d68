# undo_on settles the failed elements of its block, also if an outer wait ends next.
workflow main
  while while13
    while while11
      foreach foreach6 3 parallel keep_going
        task task4
        if
          escalate escalate5

while11 after 70: undo_signal
task4[2] after 125: ok
