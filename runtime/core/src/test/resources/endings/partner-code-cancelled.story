# The bank refuses a transfer with the code "cancelled", and then the wait ends.
workflow main no_auto_undo
  while cutoff 600
    workflow payroll
      foreach each 2 keep_going
        task pay
        timer booked 1200

pay[0] after 10: code_cancelled
