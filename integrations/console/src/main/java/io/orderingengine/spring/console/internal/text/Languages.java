package io.orderingengine.spring.console.internal.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.text.Bidi;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * The console's texts in each language: its own two, and those that the application adds as {@code
 * ordering-engine/messages_de.properties} and so on. Immutable.
 */
public final class Languages {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.console");
  private static final String OWN = "io.orderingengine.spring.console.messages";
  private static final String ADDED = "classpath*:ordering-engine/messages_*.properties";
  private static final Pattern FILE =
      Pattern.compile("messages_([a-zA-Z]{2,3}(?:[_-]\\w{2,8})*)\\.properties");
  private static final Pattern PLACEHOLDER = Pattern.compile("%(?:\\d\\$)?,?[ds]|%%");
  private static final ResourceBundle.Control JDK =
      ResourceBundle.Control.getControl(ResourceBundle.Control.FORMAT_PROPERTIES);

  public static final Languages ON_CLASS_PATH = new Languages(addedFiles());

  private final Map<Locale, Map<String, String>> texts = new LinkedHashMap<>();

  /** Reads the files. One that cannot be read is logged and left out. */
  public Languages(List<Resource> files) {
    for (Locale language : List.of(Locale.ENGLISH, Locale.KOREAN)) {
      ResourceBundle own = ResourceBundle.getBundle(OWN, language);
      texts.put(
          language, own.keySet().stream().collect(Collectors.toMap(key -> key, own::getString)));
    }
    files.forEach(this::add);
  }

  private static List<Resource> addedFiles() {
    try {
      return List.of(
          new PathMatchingResourcePatternResolver(Languages.class.getClassLoader())
              .getResources(ADDED));
    } catch (IOException e) {
      LOGGER.log(Level.WARNING, "the console cannot look for " + ADDED, e);
      return List.of();
    }
  }

  private void add(Resource file) {
    Matcher name = FILE.matcher(String.valueOf(file.getFilename()));
    var given = new Properties();
    try {
      if (!name.matches()) {
        throw new IOException("its name has no language code");
      }
      String text =
          UTF_8.newDecoder().decode(ByteBuffer.wrap(file.getContentAsByteArray())).toString();
      given.load(new StringReader(text.replaceFirst("^\\x{FEFF}", "")));
    } catch (IOException | IllegalArgumentException e) {
      String cause = e instanceof CharacterCodingException ? "save it as UTF-8" : e.getMessage();
      LOGGER.log(Level.ERROR, "the console cannot read " + file.getDescription() + ": " + cause);
      return;
    }
    Map<String, String> usable = new HashMap<>();
    Set<String> ignored = new TreeSet<>();
    for (String key : given.stringPropertyNames()) {
      String english = text(key, Locale.ENGLISH);
      if (english != null && fits(given.getProperty(key), english)) {
        usable.put(key, given.getProperty(key));
      } else {
        ignored.add(key);
      }
    }
    if (!ignored.isEmpty()) {
      LOGGER.log(
          Level.WARNING,
          "the console ignores these keys of "
              + file.getDescription()
              + ", which are unknown, empty, or differ from English in their placeholders: "
              + ignored);
    }
    texts
        .computeIfAbsent(
            Locale.forLanguageTag(name.group(1).replace('_', '-')), added -> new HashMap<>())
        .putAll(usable);
  }

  /** Returns whether a translation shows every value of the English text, and formats safely. */
  private static boolean fits(String translation, String english) {
    List<String> wanted =
        PLACEHOLDER
            .matcher(english)
            .results()
            .map(MatchResult::group)
            .filter(each -> !each.equals("%%"))
            .toList();
    if (wanted.isEmpty()) {
      return !translation.isBlank() && !PLACEHOLDER.matcher(translation).find();
    }
    if (PLACEHOLDER.matcher(translation).replaceAll("").contains("%")) {
      return false;
    }
    List<Object> samples =
        IntStream.range(0, wanted.size())
            .<Object>mapToObj(i -> wanted.get(i).endsWith("d") ? 911 + i : "<" + i + ">")
            .toList();
    try {
      String shown = String.format(Locale.ROOT, translation, samples.toArray());
      return samples.stream().map(Object::toString).allMatch(shown::contains);
    } catch (IllegalArgumentException broken) {
      return false;
    }
  }

  public Set<Locale> all() {
    return Collections.unmodifiableSet(texts.keySet());
  }

  /**
   * Returns the best language for a browser's wishes, by default English. For each wish, the JDK's
   * candidates come first. Then a region serves its language, as pt_BR does for pt, unless the
   * browser has asked for another script.
   */
  public Locale choose(List<Locale.LanguageRange> wishes) {
    List<Locale.LanguageRange> accepted =
        wishes.stream().filter(wish -> wish.getWeight() > 0).toList();
    List<String> scripts =
        accepted.stream()
            .map(wish -> script(locale(wish)))
            .filter(script -> !script.isEmpty())
            .toList();
    List<Locale> readable =
        all().stream()
            .filter(
                each ->
                    scripts.isEmpty() || script(each).isEmpty() || scripts.contains(script(each)))
            .toList();
    return accepted.stream()
        .flatMap(
            wish ->
                Stream.concat(
                    candidates(locale(wish)).stream().filter(texts::containsKey),
                    Locale.filter(List.of(wish), readable).stream()))
        .findFirst()
        .orElse(Locale.ENGLISH);
  }

  private static Locale locale(Locale.LanguageRange wish) {
    return Locale.forLanguageTag(wish.getRange());
  }

  /** Returns the locales that can stand in for one, best first: zh_Hant precedes zh for zh_TW. */
  private static List<Locale> candidates(Locale language) {
    return JDK.getCandidateLocales(OWN, language);
  }

  private static String script(Locale language) {
    return candidates(language).get(0).getScript();
  }

  /** Returns whether a language is written from right to left, as its own name shows. */
  public static boolean isRightToLeft(Locale language) {
    String name = language.getDisplayLanguage(language);
    return !new Bidi(name, Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT).baseIsLeftToRight();
  }

  /**
   * Falls back from a region's text to its script's and its language's, and then to English. Null
   * for an unknown key.
   */
  public @Nullable String text(String key, Locale language) {
    for (Locale candidate : candidates(language)) {
      String text = texts.getOrDefault(candidate, Map.of()).get(key);
      if (text != null) {
        return text;
      }
    }
    return texts.getOrDefault(Locale.ENGLISH, Map.of()).get(key);
  }
}
