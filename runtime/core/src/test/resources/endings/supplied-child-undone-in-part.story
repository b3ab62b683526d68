# The supplied child is undone in part, so the retry must charge again.
workflow main
  workflow c
    task a
    commit
    task charge undo
    if
      escalate check
  task d

d after 1: refused
operator after 0: complete
