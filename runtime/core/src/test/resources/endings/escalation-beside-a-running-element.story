# One element escalates while the other one still waits for its charge. Nothing is refunded.
workflow main
  foreach each 2 parallel
    task charge undo
    if
      escalate unclear

charge[1] after 20: ok
