package io.orderingengine.spring.joining;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spring.joining.Cell.Call;
import io.orderingengine.spring.joining.Cell.Ending;
import io.orderingengine.spring.joining.Setup.Manager;
import io.orderingengine.spring.joining.Setup.Proxies;
import io.orderingengine.spring.joining.Trial.Verdict;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cells of {@link JoiningTableTest} that are easiest to get wrong. */
@Tag("everything")
final class JoiningRegressionTest {
  private static final Setup PLAIN = new Setup(Manager.JDBC, Proxies.NONE, false);
  private static final Cell ROLLBACK = new Cell(Place.IN_OWN, Call.DIRECT, Ending.PLACE_ROLLS_BACK);

  @Test
  void jtaRollbackUndoesTheOrder() throws SQLException {
    assertThat(verdicts(new Setup(Manager.JTA, Proxies.NONE, false), Joining.TYPED, ROLLBACK))
        .containsOnly(Verdict.RIGHT);
  }

  @Test
  void jtaRollbackUndoesTheOrderOnAnUnusedLazyConnection() throws SQLException {
    var cell = new Cell(Place.NO_TRANSACTION, Call.REQUIRED, Ending.CALL_ROLLS_BACK);
    Cell outside = committed(Place.NO_TRANSACTION, Call.DIRECT);
    var callback =
        new Cell(Place.AFTER_COMPLETION_OF_OTHER_IN_OWN, Call.DIRECT, Ending.PLACE_ROLLS_BACK);
    assertThat(
            verdicts(
                new Setup(Manager.JTA, Proxies.BOTH, true), Joining.TYPED, cell, outside, callback))
        .containsOnly(Verdict.RIGHT);
  }

  @Test
  void manualRollbackOfSpringsConnectionUndoesTheOrder() throws SQLException {
    var supports = new Cell(Place.NO_TRANSACTION, Call.SUPPORTS, Ending.CALL_ROLLS_BACK);
    var other = new Cell(Place.IN_OTHER, Call.DIRECT, Ending.CALL_ROLLS_BACK);
    assertThat(verdicts(PLAIN, Joining.MANUAL, supports, other)).containsOnly(Verdict.RIGHT);
  }

  @Test
  void newTransactionAfterCommitSucceedsIfHibernateReleasesConnections() throws SQLException {
    var setup = new Setup(Manager.JPA_RELEASING, Proxies.NONE, false);
    assertThat(verdicts(setup, Joining.TYPED, committed(Place.AFTER_COMMIT, Call.REQUIRES_NEW)))
        .containsOnly(Verdict.RIGHT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void callOnReleasedConnectionIsStored(boolean autoCommit) throws SQLException {
    var setup = new Setup(Manager.JPA_RELEASING, Proxies.NONE, autoCommit);
    Cell direct = committed(Place.AFTER_JOINED_COMMIT, Call.DIRECT);
    Cell required = committed(Place.AFTER_JOINED_COMMIT, Call.REQUIRED);
    assertThat(verdicts(setup, Joining.TYPED, direct, required)).containsOnly(Verdict.RIGHT);
  }

  @Test
  void transactionAwareProxyOfLazyProxyLosesNoOrder() throws SQLException {
    var setup = new Setup(Manager.JDBC, Proxies.BOTH, false);
    Cell callback = committed(Place.AFTER_COMMIT, Call.DIRECT);
    Cell other = committed(Place.IN_OTHER, Call.DIRECT);
    assertThat(verdicts(setup, Joining.TYPED, callback, other)).containsOnly(Verdict.RIGHT);
  }

  @ParameterizedTest
  @EnumSource(names = {"STARTER", "TYPED"})
  void callbackWithTwoBoundManagersFollowsTheEnginesDatabase(Joining joining) throws SQLException {
    Cell finished = committed(Place.AFTER_COMMIT_OF_OWN_IN_OTHER, Call.DIRECT);
    var open =
        new Cell(Place.AFTER_COMPLETION_OF_OTHER_IN_OWN, Call.DIRECT, Ending.PLACE_ROLLS_BACK);
    assertThat(verdicts(PLAIN, joining, finished, open)).containsOnly(Verdict.RIGHT);
  }

  private static Cell committed(Place place, Call call) {
    return new Cell(place, call, Ending.COMMIT);
  }

  private static List<Verdict> verdicts(Setup setup, Joining joining, Cell... cells)
      throws SQLException {
    var verdicts = new ArrayList<Verdict>();
    try (var database = new Database(setup);
        var app = new Application(database, joining)) {
      for (Cell cell : cells) {
        verdicts.add(Trial.run(app, cell).verdict());
      }
    }
    return verdicts;
  }
}
