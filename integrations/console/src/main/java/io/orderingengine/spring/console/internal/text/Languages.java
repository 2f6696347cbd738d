package io.orderingengine.spring.console.internal.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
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
  private static final int MAX_BYTES = 1_000_000;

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
    try (InputStream bytes = file.getInputStream()) {
      if (!name.matches()) {
        throw new IOException("its name has no language code");
      }
      given.load(new StringReader(decode(bytes.readNBytes(MAX_BYTES))));
    } catch (IOException | IllegalArgumentException e) {
      LOGGER.log(
          Level.WARNING, "the console ignores " + file.getDescription() + ": " + e.getMessage());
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

  /** Reads a file as editors save it: in UTF-8 or UTF-16, and otherwise in Western Windows. */
  private static String decode(byte[] bytes) {
    if (bytes.length > 1 && (bytes[0] & 0xFE) == 0xFE && (bytes[1] & 0xFE) == 0xFE) {
      return new String(bytes, StandardCharsets.UTF_16);
    }
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes))
          .toString()
          .replaceFirst("^\\x{FEFF}", "");
    } catch (CharacterCodingException notUtf8) {
      return new String(bytes, Charset.forName("windows-1252"));
    }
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

  /** Returns the best language for a browser's wishes, by default English. */
  public Locale choose(List<Locale.LanguageRange> wishes) {
    return wishes.stream()
        .filter(wish -> wish.getWeight() > 0)
        .map(List::of)
        .flatMap(
            wish ->
                Stream.concat(
                    Stream.ofNullable(Locale.lookup(wish, all())),
                    Locale.filter(wish, all()).stream()))
        .findFirst()
        .orElse(Locale.ENGLISH);
  }

  /**
   * Falls back from a region's text to its language's, and then to English. Null for an unknown
   * key.
   */
  public @Nullable String text(String key, Locale language) {
    String text = texts.getOrDefault(language, Map.of()).get(key);
    if (text != null || language.equals(Locale.ENGLISH)) {
      return text;
    }
    Locale general = Locale.forLanguageTag(language.getLanguage());
    return text(key, general.equals(language) ? Locale.ENGLISH : general);
  }
}
