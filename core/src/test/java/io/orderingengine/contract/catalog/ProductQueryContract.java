package io.orderingengine.contract.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.SearchText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the product query, the lookup of many SKUs, and the order of a product's options. */
abstract class ProductQueryContract extends StoreContract {
  private static final List<String> WORDS =
      List.of(
          "Mug",
          "MUGS",
          "Café",
          "Cafe\u0301s",
          "Straße",
          "STRASSE",
          "GROẞ",
          "Strase",
          "aßa",
          "asa",
          "sßs",
          "İzmir",
          "ışık",
          "ISIK",
          "머그컵",
          "가방",
          "각",
          "\u1100\u1161\u11A8",
          "가\u11A8",
          "\u1100\u1161",
          "\u1100",
          "かさ",
          "か\u3099さ",
          "がさ",
          "ΟΔΟΣ",
          "οδός",
          "a\u0371b",
          "ab",
          "Ёлка",
          "100%",
          "1000",
          "a_b",
          "a\\b",
          "O’Neil",
          "o'neil",
          "\"x\"",
          "[a-b]",
          "^.*$",
          "a&&b",
          "{:?}",
          "🦉",
          "🦊",
          "５００ｍＬ",
          "500ml",
          "Ｓｓ％［＼",
          "27”",
          "27\"",
          "Ano\u00ADrak",
          "as\u00ADsa",
          "2×4–6",
          "Øl");
  private static final List<String> BRANDS = List.of("Acme", "acme", "Acme ", "Bö'lt%");

  private Catalog catalog() {
    return engine.catalog();
  }

  private Product add(NewProduct product) {
    return catalog().add(product).orElseThrow();
  }

  private static NewProductOption size(String value) {
    return NewProductOption.of(value, Money.of(1), 1);
  }

  private static <T> T any(List<T> values, Random random) {
    return values.get(random.nextInt(values.size()));
  }

  /** Returns all products, after adding one for each word. */
  private List<Product> randomCatalog(Random random) {
    int skus = 0;
    for (String word : WORDS) {
      String name = random.nextBoolean() ? word : word + " " + any(WORDS, random);
      NewProduct product =
          random.nextInt(5) == 0
              ? NewProduct.named(name)
              : NewProduct.of(any(BRANDS, random), name);
      for (int i = random.nextInt(3); i >= 0; i--) {
        String value = (random.nextBoolean() ? "o" : any(WORDS, random)) + i;
        var option = NewProductOption.of(value, Money.of(random.nextInt(6)), random.nextInt(4));
        boolean hasSku = random.nextBoolean();
        product = product.option(hasSku ? option.externalId(any(WORDS, random) + skus++) : option);
      }
      clock.set(START.plusSeconds(random.nextInt(5)));
      add(product).options().stream()
          .filter(option -> random.nextInt(4) == 0)
          .forEach(option -> catalog().setForSale(option.id(), false).orElseThrow());
    }
    return Page.stream(PageRequest.oldestFirst(100), catalog()::page).toList();
  }

  /** A query, and the same conditions as a plain filter. */
  private record Case(ProductQuery query, BiPredicate<Product, ProductOption> filter) {
    static final Case ALL = new Case(ProductQuery.all(), (product, option) -> true);

    Case and(ProductQuery narrower, BiPredicate<Product, ProductOption> condition) {
      return new Case(narrower, filter.and(condition));
    }

    Case containing(String... words) {
      return and(
          query.containing(String.join(" ", words)),
          (product, option) -> Stream.of(words).allMatch(word -> has(product, option, word)));
    }

    private static boolean has(Product product, ProductOption option, String word) {
      return Stream.of(product.name(), product.brand(), option.value(), option.externalId())
          .filter(Objects::nonNull)
          .anyMatch(text -> SearchText.foldName(text).contains(SearchText.foldName(word)));
    }

    List<ProductMatch> expected(List<Product> all) {
      List<ProductMatch> matches = new ArrayList<>();
      for (Product product : all) {
        var options = product.options().stream().filter(one -> filter.test(product, one)).toList();
        if (!options.isEmpty()) {
          matches.add(new ProductMatch(product, options));
        }
      }
      return matches;
    }
  }

  private static String partOfAWord(Random random) {
    int[] letters = SearchText.foldName(any(WORDS, random)).codePoints().toArray();
    int from = random.nextInt(letters.length);
    String part = new String(letters, from, 1 + random.nextInt(letters.length - from));
    return random.nextBoolean() ? part : part.toUpperCase(Locale.ROOT);
  }

  private static Case narrowed(Case c, int condition, List<Product> all, Random random) {
    ProductQuery query = c.query();
    int n = random.nextInt(5);
    String brand = any(BRANDS, random);
    List<ProductId> ids =
        all.stream().map(Product::id).filter(id -> random.nextInt(4) < n).toList();
    return switch (condition) {
      case 0 -> c.containing(partOfAWord(random), n == 0 ? partOfAWord(random) : "");
      case 1 -> c.and(query.ofBrand(brand), (p, o) -> p.brand().equals(brand));
      case 2 -> c.and(query.among(ids), (p, o) -> ids.contains(p.id()));
      case 3 -> c.and(query.forSale(), (p, o) -> o.forSale());
      case 4 -> c.and(query.priceAtLeast(Money.of(n)), (p, o) -> o.price().amount() >= n);
      case 5 -> c.and(query.priceAtMost(Money.of(n)), (p, o) -> o.price().amount() <= n);
      case 6 -> c.and(query.stockAtLeast(n), (p, o) -> o.stock() >= n);
      default -> c.and(query.stockAtMost(n), (p, o) -> o.stock() <= n);
    };
  }

  @Test
  @Tag("storage")
  @Tag("everything")
  void randomQueriesAgreeWithAPlainFilter() {
    long seed = Long.getLong("products.seed", 1);
    var random = new Random(seed);
    List<Product> all = randomCatalog(random);
    for (String word : WORDS) {
      assertAgrees(Case.ALL.containing(word), ProductSort.NEWEST, 1, 200, all, seed);
    }
    for (int i = 0; i < Integer.getInteger("products.queries", 120); i++) {
      Case c = Case.ALL;
      for (int condition = 0; condition < 8; condition++) {
        c = random.nextInt(condition == 0 ? 2 : 5) == 0 ? narrowed(c, condition, all, random) : c;
      }
      ProductSort sort = any(List.of(ProductSort.values()), random);
      assertAgrees(c, sort, 1 + random.nextInt(3), 1 + random.nextInt(8), all, seed);
    }
  }

  private void assertAgrees(
      Case c, ProductSort sort, int number, int size, List<Product> all, long seed) {
    ProductQuery query = c.query().sortedBy(sort).page(number, size);
    List<ProductMatch> expected = c.expected(all);
    Comparator<ProductMatch> byId = Comparator.comparing(match -> match.product().id().value());
    if (sort == ProductSort.NAME) { // the order of such names depends on the store
      List<ProductMatch> found = catalog().search(query.page(1, 200)).matches();
      assertThat(found)
          .as("seed %s: %s", seed, query)
          .containsExactlyInAnyOrderElementsOf(expected);
      expected = found;
    } else if (sort == ProductSort.NEWEST) {
      expected.sort(
          Comparator.comparing((ProductMatch match) -> match.product().createdAt())
              .thenComparing(byId)
              .reversed());
    } else {
      var byPrice = Comparator.comparing(ProductQueryContract::cheapest).thenComparing(byId);
      expected.sort(sort == ProductSort.LOWEST_PRICE ? byPrice : byPrice.reversed());
    }
    var page = expected.stream().skip((number - 1L) * size).limit(size).toList();
    assertThat(catalog().search(query))
        .as("seed %s: %s", seed, query)
        .isEqualTo(new ProductPage(page, number, size, expected.size()));
  }

  private static long cheapest(ProductMatch match) {
    return match.options().stream().mapToLong(one -> one.price().amount()).min().orElseThrow();
  }

  private ProductPage search(String text) {
    return catalog().search(ProductQuery.all().containing(text));
  }

  @Test
  void wordInAValueSelectsThatOption() {
    Product anorak = add(NewProduct.named("Anorak").option(size("Blue")).option(size("Red")));
    for (String text : List.of("blue anorak", "Anorak, Blue", "anorak，blue", "anorak、blue")) {
      assertThat(search(text).matches())
          .as(text)
          .containsExactly(new ProductMatch(anorak, List.of(anorak.option("Blue"))));
    }
    assertThat(search("blue red").total()).isZero();
  }

  @Test
  void typographicAndPlainCharactersFindEachOther() {
    List<String> names = List.of("５００ｍＬ 27” Ano\u00ADrak 2×4–6′", "500ml 27\" Anorak 2x4-6'");
    names.forEach(name -> add(NewProduct.named(name, Money.of(1), 1)));
    assertThat(String.join(" ", names).split(" ", -1))
        .allSatisfy(word -> assertThat(search(word).total()).isEqualTo(2));
  }

  @Test
  void anyTextIsAcceptedAndItsFirstWordsCount() {
    String title = IntStream.range(0, 16).mapToObj(i -> "w" + i).collect(Collectors.joining(" "));
    Product product = add(NewProduct.named(title, Money.of(1), 1));
    assertThat(search(title + " unknown".repeat(100)).products()).containsExactly(product);
    assertThat(search(title + "unknown").products()).isEmpty();

    ProductQuery all = ProductQuery.all();
    assertThat(all.containing("x".repeat(65)).words()).containsExactly("x".repeat(64));
    assertThat(all.containing("x".repeat(63) + "🦉").words()).containsExactly("x".repeat(63));
    assertThat(all.containing("x ".repeat(127) + "yz").words()).containsExactly("x", "y");
    assertThat(all.containing("a\0b\uD83E🦉").words()).containsExactly("a", "b", "🦉");
  }

  @Test
  void highestPriceSortsByTheShownPrice() {
    Product cheap = add(NewProduct.named("Cup").option(size("S")).option("L", Money.of(9), 1));
    Product expensive = add(NewProduct.named("Pot", Money.of(5), 1));
    Product medium = add(NewProduct.named("Mug", Money.of(3), 1));
    assertThat(catalog().search(ProductQuery.all().sortedBy(ProductSort.HIGHEST_PRICE)).products())
        .containsExactly(expensive, medium, cheap);
  }

  @Test
  @Tag("storage")
  void namesAreSortedIgnoringCase() {
    Stream.of("cup", "Bowl", "apron", "CUP", "Dish")
        .forEach(name -> add(NewProduct.named(name, Money.of(1), 1)));
    ProductQuery byName = ProductQuery.all().sortedBy(ProductSort.NAME);
    for (ProductQuery query : List.of(byName, byName.forSale())) {
      assertThat(catalog().search(query).products())
          .map(Product::name)
          .containsExactly("apron", "Bowl", "cup", "CUP", "Dish");
    }
    assertThat(catalog().search(byName.page(9, 2)).pageCount()).isEqualTo(3);
    assertThat(catalog().search(byName.page(9, 5)).pageCount()).isEqualTo(1);
    assertThat(catalog().search(byName.among(List.of())).pageCount()).isZero();
  }

  @Test
  @Tag("storage")
  void largestQueriesWork() {
    String text = Stream.of("o", "a", "가").map(c -> c.repeat(64)).collect(Collectors.joining(" "));
    Product product = add(NewProduct.named(text, Money.of(1), 1));
    long first = product.id().value();
    var ids = LongStream.range(first, first + 10_000).mapToObj(ProductId::of).toList();
    ProductQuery query = ProductQuery.all().among(ids);

    assertThat(catalog().search(query).products()).containsExactly(product);
    assertThat(catalog().search(query.containing(text)).products()).containsExactly(product);
    assertThat(catalog().search(ProductQuery.all().page(1_000_000, 200)).total()).isEqualTo(1);
  }

  @Test
  @Tag("storage")
  void importedProductWithoutOptionsIsNotCounted() {
    Product mug = add(NewProduct.named("Mug", Money.of(1), 1));
    var empty = new ProductRow(store.reserveIds(1), "", "Mug", null, START, START);
    store.commit(Changes.none().with(Table.PRODUCTS, empty));

    ProductQuery all = ProductQuery.all();
    for (ProductQuery query :
        List.of(all, all.among(List.of(mug.id(), ProductId.of(empty.id()))))) {
      assertThat(catalog().search(query).products()).containsExactly(mug);
      assertThat(catalog().search(query).total()).isEqualTo(1);
    }
    catalog().addOption(ProductId.of(empty.id()), size("S")).orElseThrow();
    assertThat(catalog().search(all).total()).isEqualTo(2);
  }

  @Test
  void sizesAreBounded() {
    ProductQuery all = ProductQuery.all();
    assertBadArgument(
        () -> all.among(Collections.nCopies(10_001, ProductId.of(1))), "ids", "10000");
    assertBadArgument(() -> all.page(0, 1), "number", "from 1");
    assertBadArgument(() -> all.page(1, 201), "size", "200");
    assertBadArgument(
        () -> catalog().findOptionsByExternalId(Collections.nCopies(1_001, "x")),
        "externalIds",
        "1000");
    assertThat(all.containing(" \u00a0")).isEqualTo(all);
  }

  @Test
  @Tag("storage")
  void manySkusAreFoundInTheRequestedOrder() {
    Product shirt =
        add(
            NewProduct.named("Shirt")
                .option(size("S").externalId("s'\\%"))
                .option(size("M").externalId("머그")));
    List<String> skus = new ArrayList<>(List.of("머그", "S'\\%", "머그 ", "s'\\%", "머그"));
    for (int count : List.of(5, 1_000)) {
      IntStream.range(skus.size(), count).forEach(i -> skus.add("unknown " + i));
      var found = catalog().findOptionsByExternalId(skus);
      assertThat(found.keySet()).containsExactly("머그", "s'\\%");
      assertThat(found.values()).containsExactly(shirt.option("M"), shirt.option("S"));
    }
    assertThat(catalog().findOptionsByExternalId(List.of())).isEmpty();
  }

  @Test
  @Tag("storage")
  void optionsOfTwoEnginesKeepTheirOrder() {
    OrderingStore shared =
        new ForwardingStore(store) {
          @Override
          public void close() {}
        };
    for (Duration skew : List.of(Duration.ZERO, Duration.ofDays(1), Duration.ofDays(-1))) {
      try (OrderingEngine other = engine(shared, new ContractClock(START.plus(skew)))) {
        ProductId id = add(NewProduct.named("Shirt").option(size("S"))).id();
        other.catalog().addOption(id, size("M")).orElseThrow();
        ProductOption large = catalog().addOption(id, size("L"), "L" + skew).orElseThrow();
        other.catalog().addOption(id, size("XL")).orElseThrow();

        Product shirt = catalog().find(id).orElseThrow();
        assertThat(shirt.options()).map(ProductOption::value).containsExactly("S", "M", "L", "XL");
        assertThat(catalog().page(PageRequest.newestFirst(9)).items()).contains(shirt);
        assertThat(catalog().search(ProductQuery.all()).products()).contains(shirt);
        assertThat(catalog().setStockOnHand(large.id(), 7, START).orElseThrow().onHand())
            .as("a count at the time of adding")
            .isEqualTo(7);
      }
    }
  }

  @Test
  void optionsWithAssignedIdsKeepTheirOrder() {
    Product added =
        add(
            NewProduct.named("Shirt")
                .option(size("S").id(ProductOptionId.of(900_003)))
                .option(size("M").id(ProductOptionId.of(900_002))));
    assertThat(catalog().find(added.id())).contains(added);
    catalog().addOption(added.id(), size("L").id(ProductOptionId.of(900_001))).orElseThrow();

    assertThat(catalog().find(added.id()).orElseThrow().options())
        .map(ProductOption::value)
        .containsExactly("S", "M", "L");
  }

  @Test
  void optionByValuePrefersTheOneForSale() {
    Product shirt = add(NewProduct.named("Shirt").option(size("M")));
    ProductOption retired = catalog().setForSale(shirt.option("M").id(), false).orElseThrow();
    assertThat(catalog().find(shirt.id()).orElseThrow().option("M")).isEqualTo(retired);

    ProductOption current = catalog().addOption(shirt.id(), size("M")).orElseThrow();
    assertThat(catalog().find(shirt.id()).orElseThrow().option("M")).isEqualTo(current);
  }
}
