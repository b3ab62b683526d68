workflow main
  repeat repeat3 2
    task task1 undo
    if
      escalate escalate2

world after 31: cancel main
operator after 0: retry_from repeat3
operator after 0: skip
operator after 0: retry_from repeat3
