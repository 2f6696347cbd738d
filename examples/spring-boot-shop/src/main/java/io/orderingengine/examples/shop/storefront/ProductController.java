package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import java.util.Arrays;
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

  ProductController(OrderingEngine engine) {
    catalog = engine.catalog();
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
    ProductQuery query = ProductQuery.all().forSale().containing(q).sortedBy(order);
    model.addAttribute(
        "found", catalog.search(query.page(Math.max(1, Math.min(page, MAX_PAGE)), PAGE_SIZE)));
    model.addAttribute("q", q).addAttribute("sort", order.name());
    return "products";
  }

  @GetMapping("/store/products/{id}")
  String show(@PathVariable ProductId id, Model model) {
    ProductMatch match =
        catalog
            .find(id)
            .flatMap(ProductQuery.all().forSale()::match)
            .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    model.addAttribute("match", match);
    return "product";
  }
}
