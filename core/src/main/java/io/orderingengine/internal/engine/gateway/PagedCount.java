package io.orderingengine.internal.engine.gateway;

import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.function.Function;

/** Counts the items of a list that the store cannot count. */
public final class PagedCount {

  private PagedCount() {}

  public static int upTo(int max, Function<PageRequest, Page<?>> list) {
    int count = 0;
    PageRequest next = PageRequest.newestFirst(Math.min(max, PageRequest.MAX_SIZE));
    while (next != null && count < max) {
      Page<?> page = list.apply(next);
      count += page.items().size();
      next = page.next().orElse(null);
    }
    return Math.min(count, max);
  }
}
