package io.orderingengine.examples.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.RejectedException;
import jakarta.annotation.PostConstruct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Adds the products and options of {@code shop.yml} that the catalog lacks, and corrects their
 * names. The idempotency keys let several servers start at once.
 */
@Component
final class ProductLoader {
  private static final Logger LOGGER = LoggerFactory.getLogger(ProductLoader.class);

  private final OrderingEngine engine;
  private final Catalog catalog;
  private final Map<String, NewProduct> products;
  private final Set<ProductOptionId> loaded = new HashSet<>();

  ProductLoader(OrderingEngine engine, ShopSettings settings) {
    this.engine = engine;
    catalog = engine.catalog();
    products = ProductList.of(settings);
  }

  @PostConstruct
  void load() {
    if (products.isEmpty()) {
      return;
    }
    Map<String, Product> byId = new HashMap<>();
    Set<String> storedSkus = new HashSet<>();
    for (Product product : stored().toList()) {
      byId.put(product.externalId(), product);
      product.options().forEach(option -> storedSkus.add(option.externalId()));
    }
    List<String> missing = new ArrayList<>();
    for (String id : products.keySet()) {
      namingMistakes(
          id,
          listed ->
              Optional.ofNullable(byId.get(id))
                  .or(() -> correctId(id, skus(listed).filter(storedSkus::contains)))
                  .ifPresentOrElse(product -> update(id, listed, product), () -> missing.add(id)));
    }
    engine.inBulk(
        missing,
        (bulk, id) -> bulk.addProduct(listed(id), "product-" + id),
        (id, outcome) -> namingMistakes(id, listed -> update(id, listed, outcome.orElseThrow())));
    stored().forEach(this::warnOfUnlisted);
  }

  private Stream<Product> stored() {
    return Page.stream(PageRequest.oldestFirst(1_000), catalog::page);
  }

  private NewProduct listed(String id) {
    return Objects.requireNonNull(products.get(id));
  }

  private void namingMistakes(String id, Consumer<NewProduct> step) {
    try {
      step.accept(listed(id));
    } catch (RejectedException e) {
      throw ProductList.mistake(id, listed(id).name(), e);
    }
  }

  /** Logs the options for sale that the file no longer lists, as after an unmatched correction. */
  private void warnOfUnlisted(Product product) {
    for (ProductOption option : product.options()) {
      if (product.externalId() != null && option.forSale() && !loaded.contains(option.id())) {
        LOGGER.warn(
            "{} {} is still for sale, although shop.yml does not list it",
            product.name(),
            option.value());
      }
    }
  }

  private void update(String id, NewProduct listed, Product product) {
    if (!product.name().equals(listed.name())) {
      catalog.rename(product.id(), listed.name()).orElseThrow();
    }
    for (NewProductOption option : listed.options()) {
      String key = "option-" + id + "/" + option.externalId();
      ProductOption known =
          match(option, listed, product)
              .orElseGet(() -> catalog.addOption(product.id(), option, key).orElseThrow());
      correct(known, option, listed);
      loaded.add(known.id());
    }
  }

  /** Finds a product by its SKUs, if the file no longer has that product's id. */
  private Optional<Product> correctId(String id, Stream<String> skus) {
    return skus.flatMap(sku -> catalog.findOptionByExternalId(sku).stream())
        .findFirst()
        .flatMap(option -> catalog.find(option.productId()))
        .filter(product -> !products.containsKey(product.externalId()))
        .map(product -> catalog.changeExternalId(product.id(), id).orElseThrow());
  }

  /** Matches by SKU, or else by value, because staff may have changed the SKU. */
  private static Optional<ProductOption> match(
      NewProductOption option, NewProduct listed, Product product) {
    Stream<ProductOption> bySku =
        product.options().stream()
            .filter(known -> Objects.equals(known.externalId(), option.externalId()));
    Stream<ProductOption> byValue =
        product.options().stream()
            .filter(
                known -> option.value().isEmpty() || known.value().equalsIgnoreCase(option.value()))
            .filter(known -> skus(listed).noneMatch(sku -> sku.equals(known.externalId())));
    return Stream.concat(bySku, byValue).findFirst();
  }

  private static Stream<String> skus(NewProduct listed) {
    return listed.options().stream().flatMap(option -> Stream.ofNullable(option.externalId()));
  }

  private void correct(ProductOption known, NewProductOption option, NewProduct listed) {
    if (!option.value().isEmpty() && !known.value().equals(option.value())) {
      catalog.renameOption(known.id(), option.value()).orElseThrow();
    }
    String ignored = "shop.yml has another {} for {}, which is ignored: change it in the console";
    String name = (listed.name() + " " + option.value()).strip();
    if (!known.price().equals(option.price())) {
      LOGGER.warn(ignored, "price", name);
    }
    if (NewProductOption.isUnlimited(known.stock())
        != NewProductOption.isUnlimited(option.stock())) {
      LOGGER.warn(ignored, "stock", name);
    }
    if (option.externalId() != null && !option.externalId().equals(known.externalId())) {
      LOGGER.warn(ignored, "sku", name);
    }
  }
}
