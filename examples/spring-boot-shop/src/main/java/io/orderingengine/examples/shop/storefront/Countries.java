package io.orderingengine.examples.shop.storefront;

import java.text.Collator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The countries of ISO 3166, as the JDK names them. */
final class Countries {
  private static final List<Locale> ALL =
      Stream.of(Locale.getISOCountries())
          .map(code -> new Locale.Builder().setRegion(code).build())
          .toList();

  static final List<String> NAMES =
      ALL.stream()
          .map(country -> country.getDisplayCountry(Locale.ENGLISH))
          .sorted(Collator.getInstance(Locale.ENGLISH))
          .toList();

  private Countries() {}

  /** Accepts an English name, and also a code or a country's own name, which a script may send. */
  static boolean exists(String text) {
    Stream<String> codes =
        ALL.stream().flatMap(country -> Stream.of(country.getCountry(), country.getISO3Country()));
    Stream<String> ownNames =
        Stream.of(Locale.getAvailableLocales()).map(locale -> locale.getDisplayCountry(locale));
    return Stream.of(NAMES.stream(), Stream.of("UK"), codes, ownNames)
        .flatMap(names -> names)
        .anyMatch(text::equalsIgnoreCase);
  }
}
