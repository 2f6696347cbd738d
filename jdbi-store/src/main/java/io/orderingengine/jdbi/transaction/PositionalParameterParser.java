package io.orderingengine.jdbi.transaction;

import org.jdbi.v3.core.statement.ParsedSql;
import org.jdbi.v3.core.statement.SqlParser;
import org.jdbi.v3.core.statement.StatementContext;

/**
 * A SQL parser that treats every question mark as a positional parameter. JDBI's own parsers also
 * look for named parameters. In a newly started process, that parsing takes longer than most
 * queries.
 */
final class PositionalParameterParser implements SqlParser {
  @Override
  public ParsedSql parse(String sql, StatementContext context) {
    ParsedSql.Builder parsed = ParsedSql.builder();
    int begin = 0;
    for (int mark = sql.indexOf('?'); mark >= 0; mark = sql.indexOf('?', begin)) {
      parsed.append(sql.substring(begin, mark)).appendPositionalParameter();
      begin = mark + 1;
    }
    return parsed.append(sql.substring(begin)).build();
  }

  @Override
  public String nameParameter(String name, StatementContext context) {
    return name;
  }
}
