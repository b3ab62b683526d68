workflow main
  parallel
    workflow child6 optional
      if
        escalate escalate7
      on_failure
        task alert10
    task task14

