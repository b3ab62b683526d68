package io.distric.workflow.state.collections;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;

/** Merges sorted sequences, and reads only as much of them as the result needs. */
public final class SortedMerge {

  private SortedMerge() {}

  private record Head<T>(T element, Iterator<T> rest) {}

  /** Returns the highest elements of sequences that are in descending order, the highest first. */
  public static <T extends Comparable<T>> List<T> highest(List<Iterator<T>> sequences, int limit) {
    PriorityQueue<Head<T>> heads =
        new PriorityQueue<>(Comparator.comparing(Head<T>::element, Comparator.reverseOrder()));
    sequences.forEach(sequence -> advance(sequence, heads));
    List<T> highest = new ArrayList<>();
    while (highest.size() < limit && !heads.isEmpty()) {
      Head<T> head = heads.remove();
      highest.add(head.element());
      advance(head.rest(), heads);
    }
    return highest;
  }

  private static <T> void advance(Iterator<T> sequence, PriorityQueue<Head<T>> heads) {
    if (sequence.hasNext()) {
      heads.add(new Head<>(sequence.next(), sequence));
    }
  }
}
