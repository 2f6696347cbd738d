package io.orderingengine.contract.model.drivers;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import java.util.List;

/** Executes catalog calls on the real engine. */
final class CatalogDriver {
  private final OrderingEngine engine;
  private final EntityNumbers numbers;

  CatalogDriver(OrderingEngine engine, EntityNumbers numbers) {
    this.engine = engine;
    this.numbers = numbers;
  }

  Outcome<Product> rename(Call.Rename c) {
    return engine.catalog().rename(product(c.product()), c.name());
  }

  Outcome<Product> changeExternalId(Call.ChangeExternalId c) {
    return engine.catalog().changeExternalId(product(c.number()), c.externalId());
  }

  Outcome<ProductOption> changeOptionExternalId(Call.ChangeExternalId c) {
    return engine.catalog().changeOptionExternalId(option(c.number()), c.externalId());
  }

  Outcome<Product> addProduct(Call.AddProduct c) {
    NewProduct product = NewProduct.of("Acme", "Mug");
    product = c.externalId() == null ? product : product.externalId(c.externalId());
    for (Call.NewOption option : c.options()) {
      product = product.option(option(option));
    }
    NewProduct mug = product;
    Catalog catalog = engine.catalog();
    return EngineDriver.keyed(c.key(), () -> catalog.add(mug), key -> catalog.add(mug, key));
  }

  Outcome<ProductOption> addOption(Call.AddOption c) {
    ProductId product = product(c.product());
    NewProductOption option = option(c.option());
    Catalog catalog = engine.catalog();
    return EngineDriver.keyed(
        c.key(),
        () -> catalog.addOption(product, option),
        key -> catalog.addOption(product, option, key));
  }

  private static NewProductOption option(Call.NewOption c) {
    NewProductOption option = NewProductOption.of("red", Money.of(c.price()), c.stock());
    option = c.perCustomer() == null ? option : option.perCustomer(c.perCustomer());
    return c.externalId() == null ? option : option.externalId(c.externalId());
  }

  Outcome<ProductOption> changePrice(Call.ChangePrice c) {
    return engine.catalog().changePrice(option(c.option()), Money.of(c.price()));
  }

  Outcome<ProductOption> adjustStock(Call.AdjustStock c) {
    ProductOptionId option = option(c.option());
    Catalog catalog = engine.catalog();
    return EngineDriver.keyed(
        c.key(),
        () -> catalog.adjustStock(option, c.units()),
        key -> catalog.adjustStock(option, c.units(), key));
  }

  Outcome<ProductOption> adjustIncoming(Call.AdjustIncoming c) {
    numbers.hasIncoming = true;
    return engine.catalog().adjustIncoming(option(c.option()), c.units(), c.key());
  }

  String setStockLevel(Call.SetStockLevel c) {
    return engine
        .catalog()
        .setStockLevel(option(c.option()), c.onHand(), c.incoming(), null)
        .fold(
            level ->
                ResultFormat.line(
                    "level", level.onHand(), level.incoming(), level.available(), level.shortage()),
            Rejection::code);
  }

  String findWaiting(Call.FindWaiting c) {
    var order = OrderId.of(numbers.id(Kind.ORDER, c.order()));
    return ResultFormat.line(
        "waiting",
        engine.orders().waitingUnits(order).getOrDefault(option(c.option()), 0L),
        engine.orders().missingUnits(option(c.option())).getOrDefault(order, 0L),
        Page.stream(
                PageRequest.oldestFirst(2),
                page -> engine.orders().readyToShip(OrderQuery.all(), page))
            .anyMatch(ready -> ready.id().equals(order)),
        engine.catalog().stockLevel(option(c.option())).map(StockLevel::onHand).orElse(null));
  }

  Outcome<ProductOption> setStock(Call.SetStock c) {
    return engine.catalog().compareAndSetStock(option(c.option()), c.expected(), c.units());
  }

  Outcome<ProductOption> setForSale(Call.SetOnSale c) {
    ProductOptionId option = option(c.option());
    Catalog catalog = engine.catalog();
    return EngineDriver.keyed(
        c.key(),
        () -> catalog.setForSale(option, c.onSale()),
        key -> catalog.setForSale(option, c.onSale(), key));
  }

  Outcome<List<ProductOption>> limit(Call.Limit c) {
    List<ProductOptionId> options = c.options().stream().map(this::option).toList();
    return c.perCustomer() == null
        ? engine.catalog().liftLimit(options)
        : engine.catalog().limitPerCustomer(options, c.perCustomer());
  }

  private ProductId product(long number) {
    return ProductId.of(numbers.id(Kind.PRODUCT, number));
  }

  private ProductOptionId option(long number) {
    return ProductOptionId.of(numbers.id(Kind.OPTION, number));
  }
}
