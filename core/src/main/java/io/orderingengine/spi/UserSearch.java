package io.orderingengine.spi;

import io.orderingengine.value.SearchText;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Finds users by a substring of their name or email address. Scans the user table, so it works on
 * any store. Not thread-safe.
 */
final class UserSearch {
  private static final int CHUNK = 10_000;

  private static final Comparator<UserRow> OLDEST_FIRST =
      Comparator.comparing(UserRow::createdAt).thenComparingLong(UserRow::id);

  private final String text;
  private final int limit;
  private final PriorityQueue<UserRow> newest = new PriorityQueue<>(OLDEST_FIRST);

  UserSearch(String text, int limit) {
    this.text = SearchText.foldName(text);
    this.limit = limit;
  }

  List<UserRow> in(StoreQueries queries) {
    List<UserRow> chunk = queries.chunk(Table.USERS, 0, CHUNK);
    while (!chunk.isEmpty()) {
      chunk.stream().filter(this::matches).forEach(this::add);
      chunk = queries.chunk(Table.USERS, chunk.get(chunk.size() - 1).id(), CHUNK);
    }
    return newest.stream().sorted(OLDEST_FIRST.reversed()).toList();
  }

  private boolean matches(UserRow user) {
    return contains(user.name()) || contains(user.email());
  }

  private boolean contains(@Nullable String words) {
    return words != null && SearchText.foldName(words).contains(text);
  }

  private void add(UserRow user) {
    newest.add(user);
    if (newest.size() > limit) {
      newest.remove();
    }
  }
}
