package io.orderingengine.internal;

import io.orderingengine.exception.StoreException;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Stores the settings that enable a feature for the whole shop. */
public final class ShopSettings {
  private static final Logger LOGGER = System.getLogger("io.orderingengine");

  private ShopSettings() {}

  /**
   * Stores a setting unless it already exists. A store failure, for example on a read-only replica,
   * is only logged.
   */
  public static void enable(SettingRow setting, OrderingStore store) {
    try {
      if (store
              .read(RowKeys.builder().row(Table.SETTINGS, setting.id()).build())
              .find(Table.SETTINGS, setting.id())
          == null) {
        store.commit(Changes.none().with(Table.SETTINGS, setting));
      }
    } catch (StoreGuardException storedByAnotherEngine) {
      LOGGER.log(Level.DEBUG, "another engine has already enabled {0}", setting.name());
    } catch (StoreException failure) {
      LOGGER.log(
          Level.WARNING,
          "cannot enable "
              + setting.name()
              + " for the shop, so the setting applies only to this engine",
          failure);
    }
  }
}
