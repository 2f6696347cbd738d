package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.SearchText;
import java.text.Collator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A paged list of entities, sorted and filtered by name. The engine can list entities only by
 * creation time, so each request reads all entities, up to a limit, and sorts them in memory.
 *
 * @param path the URL of the list's page
 */
record NameSortedList<T>(
    String path, Function<PageRequest, Page<T>> source, Function<T, String> name) {
  private static final int PAGE_SIZE = 50;

  /** Renders the filter, one page of the entities, and a link to the next page. */
  Html html(
      PageContext context,
      Message title,
      List<Message> columns,
      Function<T, List<@Nullable Object>> row) {
    var html = new LocalizedHtml(context);
    List<T> all =
        Page.stream(PageRequest.newestFirst(PageRequest.MAX_SIZE), source)
            .limit(SearchPage.MAX_SCANNED)
            .toList();
    List<T> found = sorted(all, context);
    long start = Math.min(Math.max(0, context.number("start")), found.size());
    return html.section(
        title,
        tag(
            "form",
            Map.of("action", path, "class", "filter"),
            html.field("name", Message.NAME, ""),
            tag("button", context.translate(Message.FILTER))),
        all.size() < SearchPage.MAX_SCANNED
            ? null
            : Html.note("notice", context.translate(Message.NEWEST_ONLY, SearchPage.MAX_SCANNED)),
        html.table(columns, found.stream().skip(start).limit(PAGE_SIZE).map(row).toList()),
        start + PAGE_SIZE >= found.size()
            ? null
            : html.link(
                LocalizedHtml.url(
                    path, context.parameters("name"), "start", "" + (start + PAGE_SIZE)),
                Message.MORE));
  }

  private List<T> sorted(List<T> all, PageContext context) {
    String query = SearchText.foldName(context.parameter("name"));
    Collator alphabet = Collator.getInstance(context.language());
    return all.stream()
        .filter(each -> SearchText.foldName(name.apply(each)).contains(query))
        .map(each -> Map.entry(alphabet.getCollationKey(name.apply(each)), each))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .toList();
  }
}
