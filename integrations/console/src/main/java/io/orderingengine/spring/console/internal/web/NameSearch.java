package io.orderingengine.spring.console.internal.web;

import io.orderingengine.user.User;
import io.orderingengine.user.Users;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.SearchText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A search for names that contain all the entered words, in any sequence. */
record NameSearch(List<String> words) {
  static NameSearch of(String query) {
    List<String> words =
        Stream.of(query.split("[\\s\\p{Z},]+")).filter(word -> !word.isEmpty()).toList();
    return new NameSearch(words.isEmpty() ? List.of(query) : words);
  }

  boolean matches(String name) {
    String folded = SearchText.foldName(name);
    return words.stream().map(SearchText::foldName).allMatch(folded::contains);
  }

  /**
   * Returns the newest matching customers. The engine scans for one text, so this method filters
   * the results for the longest word. If that word is too common for one result, it also looks for
   * the whole name, with the family name first and last.
   */
  List<User> customers(Users users, int limit) {
    if (words.size() == 1) {
      return users.search(words.get(0), limit);
    }
    String longest = Collections.max(words, Comparator.comparingInt(String::length));
    List<User> candidates = new ArrayList<>(users.search(longest, PageRequest.MAX_SIZE));
    if (candidates.size() == PageRequest.MAX_SIZE && matching(candidates, limit).size() < limit) {
      Stream.of(0, 1, -1)
          .map(this::rotated)
          .distinct()
          .forEach(name -> candidates.addAll(users.search(name, limit)));
    }
    return matching(candidates, limit);
  }

  private String rotated(int distance) {
    List<String> rotated = new ArrayList<>(words);
    Collections.rotate(rotated, distance);
    return String.join(" ", rotated);
  }

  private List<User> matching(List<User> candidates, int limit) {
    return candidates.stream()
        .distinct()
        .filter(user -> matches(user.name() + " " + Objects.requireNonNullElse(user.email(), "")))
        .sorted(Comparator.comparing(User::createdAt).reversed())
        .limit(limit)
        .toList();
  }
}
