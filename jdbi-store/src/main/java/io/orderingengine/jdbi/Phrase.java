package io.orderingengine.jdbi;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A parsed fragment of SQL text: either a single token or a sequence of fragments. A parenthesized
 * group is one element of its sequence. An out-of-range index yields an empty fragment.
 *
 * @param name the dot-separated parts of a token; empty for a sequence
 */
record Phrase(List<String> name, List<Phrase> elements) {
  private static final Phrase EMPTY = of(List.of());

  private static Phrase of(List<Phrase> elements) {
    return new Phrase(List.of(), elements);
  }

  /** Parses tokens until the input ends or an unmatched closing parenthesis is reached. */
  static Phrase parse(Iterator<List<String>> tokens) {
    List<Phrase> elements = new ArrayList<>();
    while (tokens.hasNext()) {
      List<String> token = tokens.next();
      if (token.get(0).equals(")")) {
        break;
      }
      elements.add(token.get(0).equals("(") ? parse(tokens) : new Phrase(token, List.of()));
    }
    return of(elements);
  }

  /** Returns whether this fragment is a single token that equals one of {@code words}. */
  boolean is(String... words) {
    return name.size() == 1 && Set.of(words).contains(name.get(0));
  }

  boolean isSequence() {
    return !elements.isEmpty();
  }

  Phrase get(int index) {
    return index >= 0 && index < elements.size() ? elements.get(index) : EMPTY;
  }

  Phrase skip(int count) {
    return of(elements.stream().skip(count).toList());
  }

  /** Returns this sequence without its leading elements that equal one of {@code words}. */
  Phrase skip(String... words) {
    return of(elements.stream().dropWhile(each -> each.is(words)).toList());
  }

  /** Returns the elements before the first occurrence of any of {@code words}. */
  Phrase before(String... words) {
    return of(elements.stream().takeWhile(each -> !each.is(words)).toList());
  }

  /** Returns the rest of the sequence after each occurrence of any of {@code words}. */
  Stream<Phrase> after(String... words) {
    return IntStream.range(0, elements.size())
        .filter(i -> get(i).is(words))
        .mapToObj(i -> skip(i + 1));
  }

  List<Phrase> split(String... separators) {
    return Stream.concat(Stream.of(this), after(separators))
        .map(rest -> rest.before(separators))
        .toList();
  }

  /** Returns this sequence and all nested sequences. */
  Stream<Phrase> sequences() {
    return Stream.concat(
        Stream.of(this), elements.stream().filter(Phrase::isSequence).flatMap(Phrase::sequences));
  }
}
