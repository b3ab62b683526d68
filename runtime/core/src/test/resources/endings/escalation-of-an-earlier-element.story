workflow main
  foreach foreach11 2 parallel
    if
      escalate escalate1
    task task3
    if
      fail fail4

