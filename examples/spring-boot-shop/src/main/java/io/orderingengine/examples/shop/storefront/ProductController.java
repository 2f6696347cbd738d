package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import io.orderingengine.examples.shop.ShopSettings;
import java.util.Arrays;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;

/** The product list and the product page. */
@PageController
final class ProductController {
  private static final int PAGE_SIZE = 8;
  private static final int MAX_PAGE = 1_000_000;

  private final Catalog catalog;
  private final ShopSettings settings;

  ProductController(OrderingEngine engine, ShopSettings settings) {
    catalog = engine.catalog();
    this.settings = settings;
  }

  @GetMapping("/store")
  String list(
      @RequestParam(defaultValue = "") String q,
      @RequestParam(defaultValue = "") String sort,
      @RequestParam(defaultValue = "1") int page,
      Model model) {
    ProductSort order =
        Arrays.stream(ProductSort.values())
            .filter(known -> known.name().equals(sort))
            .findAny()
            .orElse(ProductSort.NAME);
    ProductQuery query = ProductQuery.all().forSale().sortedBy(order);
    model.addAttribute(
        "found", search(q, query.page(Math.max(1, Math.min(page, MAX_PAGE)), PAGE_SIZE)));
    model.addAttribute("q", q).addAttribute("sort", order.name());
    return "products";
  }

  /**
   * Searches again without English plural endings if nothing matches: shoes, dresses, batteries.
   */
  private ProductPage search(String typed, ProductQuery query) {
    String searched = typed;
    ProductPage found = catalog.search(query.containing(searched));
    for (String ending : List.of("s", "e?s", "(ie|e)?s")) {
      String shorter = typed.replaceAll("(?i)(?<=\\p{L}{3})" + ending + "\\b", "");
      if (found.total() == 0 && !shorter.equals(searched)) {
        searched = shorter;
        found = catalog.search(query.containing(searched));
      }
    }
    return found;
  }

  @GetMapping("/store/products/{id}")
  String show(@PathVariable ProductId id, Model model) {
    ProductMatch match =
        catalog
            .find(id)
            .flatMap(ProductQuery.all().forSale()::match)
            .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    model.addAttribute("match", match).addAttribute("isTaxIncluded", settings.taxIncluded());
    return "product";
  }
}
