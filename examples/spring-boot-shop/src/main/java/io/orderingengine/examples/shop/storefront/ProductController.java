package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;

/** The product list and the product page. */
@Controller
final class ProductController {
  private static final int PAGE_SIZE = 8;

  private final Catalog catalog;

  ProductController(OrderingEngine engine) {
    catalog = engine.catalog();
  }

  @GetMapping("/store")
  String list(
      @RequestParam(defaultValue = "") String q,
      @RequestParam(defaultValue = "NAME") ProductSort sort,
      @RequestParam(defaultValue = "1") int page,
      Model model) {
    ProductQuery query = ProductQuery.all().forSale().containing(q).sortedBy(sort);
    model.addAttribute("found", catalog.search(query.page(Math.max(1, page), PAGE_SIZE)));
    model.addAttribute("q", q).addAttribute("sort", sort.name());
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
