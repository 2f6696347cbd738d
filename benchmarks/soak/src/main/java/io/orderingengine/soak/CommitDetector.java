package io.orderingengine.soak;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes the commits among the requests of one connection. Once pgjdbc has prepared a statement
 * on the server, it sends only the statement's name. Not thread-safe.
 */
final class CommitDetector {
  /** The guard of a commit's marker. The query for a commit's outcome lacks the alias. */
  private static final String GUARD = "t.transaction_number <";

  /** The start of PostgreSQL's Parse message: the statement's name, and its SQL. */
  private static final Pattern PARSE = Pattern.compile("(S_\\d+)\0[^\0]*" + Pattern.quote(GUARD));

  /** What a request contains. */
  enum Request {
    COMMIT,
    PREPARED_COMMIT,
    OTHER
  }

  /**
   * The start of each prepared commit's Bind message: an empty portal, and the statement's name.
   */
  private final Set<String> binds = new HashSet<>();

  /** Classifies the connection's next request, which has one character per byte. */
  Request classify(String request) {
    if (request.contains(GUARD)) {
      PARSE.matcher(request).results().forEach(parse -> binds.add("\0" + parse.group(1) + "\0"));
      return Request.COMMIT;
    }
    return binds.stream().anyMatch(request::contains) ? Request.PREPARED_COMMIT : Request.OTHER;
  }
}
