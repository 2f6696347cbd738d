package io.orderingengine.contract.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests registering, changing, erasing and searching for users. */
public abstract class UsersContract extends StoreContract {

  @Test
  void registeredUserIsFoundByIdAndExternalId() {
    NewUser ada = NewUser.named("Ada 러브레이스 🦉").email("ada@example.com").externalId("u-17");
    User registered = engine.users().register(ada).orElseThrow();
    reopen();
    assertThat(engine.users().find(registered.id())).contains(registered);
    assertThat(engine.users().findByExternalId("u-17")).contains(registered);
    assertThat(registered)
        .isEqualTo(
            new User(registered.id(), "Ada 러브레이스 🦉", "ada@example.com", "u-17", START, START));
  }

  @Test
  void severalUsersAreFoundAtOnce() {
    UserId ada = user(0);
    UserId bob = user(0);

    assertThat(engine.users().findAll(List.of(bob, UserId.of(987_654), ada, bob)))
        .containsOnlyKeys(ada, bob)
        .containsEntry(bob, engine.users().find(bob).orElseThrow());
    assertThat(engine.users().findAll(List.of())).isEmpty();
    assertBadArgument(() -> engine.users().findAll(Collections.nCopies(1_001, ada)), "ids", "1000");
  }

  @Test
  void openingBalanceIsFirstHistoryEntry() {
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(700));
    UserId id = engine.users().register(rich).orElseThrow().id();
    assertThat(balance(id)).isEqualTo(700);
    assertThat(engine.balances().history(id, PageRequest.oldestFirst(10)).items())
        .extracting(BalanceEntry::type, BalanceEntry::amount)
        .containsExactly(tuple(BalanceEntryType.TOP_UP, Money.of(700)));
    assertThat(engine.balances().history(user(0), PageRequest.oldestFirst(10)).items())
        .extracting(BalanceEntry::amount)
        .containsExactly(Money.ZERO);
  }

  @Test
  void registeringSameExternalIdReturnsExistingUser() {
    User first = engine.users().register(NewUser.named("Ada").externalId("u-1")).orElseThrow();
    User again =
        engine
            .users()
            .register(NewUser.named("Other").externalId("u-1").openingBalance(Money.of(9)))
            .orElseThrow();
    assertThat(again).isEqualTo(first);
    assertThat(balance(first.id())).isZero();
    User other = engine.users().register(NewUser.named("Ada").externalId("U-1")).orElseThrow();
    assertThat(other.id()).isNotEqualTo(first.id());
  }

  @Test
  @Tag("storage")
  void concurrentRegistrationsWithSameExternalIdCreateOneUser() {
    NewUser user = NewUser.named("Ada").externalId("u-1").openingBalance(Money.of(5));
    List<UserId> ids =
        ConcurrentCallers.run(16, i -> engine.users().register(user).orElseThrow().id());
    assertThat(ids).containsOnly(ids.get(0));
    assertThat(balance(ids.get(0))).isEqualTo(5);
  }

  @Test
  void userIsRegisteredOncePerIdempotencyKey() {
    NewUser user = NewUser.named("Ada");
    User first = engine.users().register(user, "form-1").orElseThrow();
    reopen();
    assertThat(engine.users().register(user, "form-1").orElseThrow()).isEqualTo(first);
    assertRejected(
        () -> engine.users().register(NewUser.named("Bob"), "form-1"), new KeyReused("form-1"));
  }

  @Test
  void knownExternalIdReturnsExistingUserEvenWithNewIdempotencyKey() {
    User first = engine.users().register(NewUser.named("Ada").externalId("u-1")).orElseThrow();
    NewUser retried = NewUser.named("Ada").externalId("u-1");
    assertThat(engine.users().register(retried, "form-2").orElseThrow()).isEqualTo(first);
    assertThat(engine.users().register(retried, "form-2").orElseThrow()).isEqualTo(first);
  }

  @Test
  void nameAndEmailCanBeChanged() {
    User ada = engine.users().register(NewUser.named("Ada").externalId("u-1")).orElseThrow();
    clock.advance(Duration.ofSeconds(5));
    User married = engine.users().change(ada.id(), "Ada King", "ada@example.com").orElseThrow();
    assertThat(married)
        .isEqualTo(
            new User(ada.id(), "Ada King", "ada@example.com", "u-1", START, START.plusSeconds(5)));
    reopen();
    assertThat(engine.users().findByExternalId("u-1")).contains(married);
    assertThat(engine.users().change(ada.id(), "Ada", null).orElseThrow().email()).isNull();
    UserId unknown = UserId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.users().change(unknown, "A", null), new UserNotFound(unknown));
    assertRejected(() -> engine.users().erase(unknown), new UserNotFound(unknown));
  }

  @Test
  @Tag("storage")
  void erasingUserKeepsOrdersAndBalanceHistory() {
    NewUser ada = NewUser.named("Ada").email("ada@example.com").externalId("u-1");
    User first = engine.users().register(ada.openingBalance(Money.of(5))).orElseThrow();
    OrderId order = engine.orders().checkout(cart(first.id(), option(5, 1), 1)).orElseThrow().id();
    engine.orders().ship(order).orElseThrow();
    User erased = engine.users().erase(first.id()).orElseThrow();
    assertThat(erased).isEqualTo(new User(first.id(), "", null, null, START, START));
    reopen();
    assertThat(engine.users().find(first.id())).contains(erased);
    assertThat(engine.users().findByExternalId("u-1")).isEmpty();
    assertThat(engine.orders().find(order)).isPresent();
    assertThat(engine.balances().history(first.id(), PageRequest.oldestFirst(9)).items())
        .hasSize(2);
    User second = engine.users().register(ada).orElseThrow();
    assertThat(second.id()).isNotEqualTo(first.id());
    assertThat(engine.users().findByExternalId("u-1")).contains(second);
  }

  private List<String> search(String text) {
    return engine.users().search(text, 20).stream().map(User::name).toList();
  }

  private void register(String name, @Nullable String email) {
    NewUser user = NewUser.named(name);
    engine.users().register(email == null ? user : user.email(email)).orElseThrow();
  }

  @Test
  @Tag("storage")
  void searchMatchesSubstringOfNameOrEmail() {
    register("Ada Lovelace", "ada@example.com");
    register("김에이다 🦉", "Lady.LOVELACE@example.com");
    register("Bob", null);
    engine.users().erase(user(0)).orElseThrow();
    assertThat(search("love")).containsExactly("김에이다 🦉", "Ada Lovelace");
    assertThat(search("A lOVE")).containsExactly("Ada Lovelace");
    assertThat(search("에이")).containsExactly("김에이다 🦉");
    assertThat(search("다 🦉")).containsExactly("김에이다 🦉");
    assertThat(search("bob")).containsExactly("Bob");
    assertThat(search("lovelace@ex")).containsExactly("김에이다 🦉");
    assertThat(search("eve")).isEmpty();
  }

  @Test
  void searchIgnoresCaseOfNonAsciiLetters() {
    List<String> names = List.of("ΚΩΣΤΑΣ", "Νίκος Γιώργος", "Jürgen Özdemir", "İpek IŞIK", "Weiß");
    names.forEach(name -> register(name, null));
    assertThat(List.of("ΚΩΣ", "κωσ", "κως")).allSatisfy(text -> assertFound(text, "ΚΩΣΤΑΣ"));
    assertThat(List.of("ΙΏΡ", "ιώρ")).allSatisfy(text -> assertFound(text, "Νίκος Γιώργος"));
    assertThat(List.of("özd", "ÖZD", "ÜRG")).allSatisfy(text -> assertFound(text, names.get(2)));
    assertThat(List.of("ipek", "ışık", "IŞIK")).allSatisfy(text -> assertFound(text, names.get(3)));
    assertThat(List.of("weiß", "WEIẞ")).allSatisfy(text -> assertFound(text, "Weiß"));
    assertThat(search("uzd")).as("another letter").isEmpty();
  }

  @Test
  @Tag("storage")
  void searchIgnoresAccentsAndApostropheStyles() {
    List<List<String>> groups =
        List.of(
            List.of("O'Neil", "O’Neil", "OʼNeil"),
            List.of("Jose Garcia", "José García", "Jose\u0301 Garci\u0301a", "JOSÉ\u00a0GARCIA"),
            List.of("Nguyen", "Nguyễn", "Nguye\u0302\u0303n"),
            List.of("Łukasz Møller", "Lukasz Moller"),
            List.of("ΚΩΣΤΑΣ", "Κώστας"),
            List.of("김민"),
            List.of("김미"),
            List.of("かき"),
            List.of("がき"));
    groups.forEach(names -> names.forEach(name -> register(name, null)));
    for (List<String> names : groups) {
      assertThat(names).allSatisfy(name -> assertThat(search(name)).hasSameElementsAs(names));
    }
    assertThat(search("\u0301")).isEmpty();
  }

  @Test
  @Tag("storage")
  void searchIgnoresSharpSAndDecomposedSyllables() {
    String decomposed = Normalizer.normalize("박지훈 がく", Normalizer.Form.NFD);
    List<String> names = List.of("Strauß", "Strauss", "Straus", "박지훈", decomposed, "박진");
    names.forEach(name -> engine.users().register(NewUser.named(name)).orElseThrow());
    Function<String, List<String>> search =
        text -> engine.users().search(text, 20).stream().map(User::name).toList();

    for (String text : List.of("STRAUSS", "strauß", "STRAUẞ", "uss")) {
      assertThat(search.apply(text)).as(text).containsExactlyInAnyOrder("Strauß", "Strauss");
    }
    assertThat(search.apply("straus")).hasSize(3);
    for (String text : List.of("지훈", "박지", decomposed.substring(0, 5))) {
      assertThat(search.apply(text)).as(text).containsExactlyInAnyOrder("박지훈", decomposed);
    }
    assertThat(search.apply("がく")).containsExactly(decomposed);
  }

  @Test
  @Tag("storage")
  void searchSkipsNewerNamesThatOnlyBeginAlike() {
    List.of("x", "y", "z").forEach(end -> register("ô".repeat(254) + end, null));
    assertThat(engine.users().search("o".repeat(254) + "x", 1))
        .extracting(User::name)
        .containsExactly("ô".repeat(254) + "x");
  }

  private void assertFound(String text, String name) {
    assertThat(search(text)).as(text).containsExactly(name);
  }

  @Test
  @Tag("storage")
  void searchIgnoresCaseOfEveryUnicodeLetter() {
    int[] letters =
        IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
            .filter(c -> Character.toUpperCase(c) != c || Character.toLowerCase(c) != c)
            .toArray();
    for (int i = 0; i < letters.length; i += 120) {
      int[] some = Arrays.copyOfRange(letters, i, Math.min(i + 120, letters.length));
      String name = text(some, c -> c);
      register(name, null);
      assertFound(text(some, Character::toUpperCase), name);
      assertFound(text(some, Character::toLowerCase), name);
    }
  }

  private static String text(int[] characters, IntUnaryOperator form) {
    int[] forms = Arrays.stream(characters).map(form).toArray();
    return new String(forms, 0, forms.length);
  }

  @Test
  @Tag("storage")
  void searchFindsLongNamesAndSpecialCharacters() {
    String longest = "k".repeat(255);
    List<String> names =
        List.of("a\tb\r\nc", "\u0001\u001f\u007f\u0085\u2028", "👩\u200d🚀", "Rene\u0301", longest);
    names.forEach(name -> register(name, null));
    assertThat(names).allSatisfy(name -> assertFound(name, name));
    assertThat(search(longest.substring(1) + "x")).isEmpty();
    assertBadArgument(() -> engine.users().search(longest + "k", 20), "text", "at most 255");
    assertThat(search("\uD83D")).isEmpty();
  }

  @Test
  @Tag("storage")
  void searchTreatsWildcardsAsLiterals() {
    String syntax =
        "100% a_b a\\b a!b it's a\\% [a]*? (x|y) ^c-d$ {2} \"e\" ]&&[f #1+g. ***:h \\1 <i~j> k,l;m=n/o`p";
    List<String> names = List.of(syntax.split(" "));
    names.forEach(name -> register(name, null));
    register("aXb", "100@example.com");
    for (String name : names) {
      assertThat(search(name)).as(name).containsExactly(name);
    }
    assertThat(search("%")).containsExactly("a\\%", "100%");
    assertThat(search("_")).containsExactly("a_b");
    assertThat(search("\\")).containsExactly("\\1", "a\\%", "a\\b");
    assertThat(search("!")).containsExactly("a!b");
    assertThat(search("a%b")).isEmpty();
  }

  @Test
  @Tag("storage")
  void searchReturnsNewestMatchesUpToLimit() {
    for (int i = 0; i < 22; i++) {
      clock.set(START.plusSeconds(i == 10 ? 100 : i / 2));
      register("Ada " + i, null);
    }
    List<String> found = search("ada");
    assertThat(found)
        .hasSize(20)
        .startsWith("Ada 10", "Ada 21", "Ada 20")
        .endsWith("Ada 3", "Ada 2");
    assertBadArgument(() -> engine.users().search(" ", 20), "text", "blank");
  }

  @Test
  void unknownUsersAreNotFound() {
    assertThat(engine.users().find(UserId.of(Long.MAX_VALUE))).isEmpty();
    assertThat(engine.users().findByExternalId("nobody")).isEmpty();
    assertThat(engine.balances().find(UserId.of(Long.MAX_VALUE))).isEmpty();
  }
}
