# A child that still waits for an attempt after its finish can be cancelled, like any instance.
workflow main compensate
  workflow child2
    parallel
      steps
        task task3
        if
          finish finish4
      task task5 undo

world after 763: cancel child2
task5 after 27: silent
