-- Edits of orders, stacked coupons, and the index for the exchanges of a period.
-- It only adds, so processes of version 16 keep running until the upgrade is finished.

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}coupon' AND COLUMN_NAME = 'stack_level'),
  'DO 0',
  'ALTER TABLE ${prefix}coupon ADD COLUMN stack_level BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order' AND COLUMN_NAME = 'edit_count'),
  'DO 0',
  'ALTER TABLE ${prefix}order ADD COLUMN edit_count BIGINT, ADD COLUMN edit_amount BIGINT, ADD COLUMN earlier_refunds BIGINT, ADD COLUMN earlier_balance_refunds BIGINT, ADD COLUMN stacked_coupons BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order_item' AND COLUMN_NAME = 'edit_number'),
  'DO 0',
  'ALTER TABLE ${prefix}order_item ADD COLUMN edit_number BIGINT, ADD COLUMN unsold VARCHAR(20)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

CREATE TABLE IF NOT EXISTS ${prefix}order_edit (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  edit_number BIGINT NOT NULL,
  state VARCHAR(20) NOT NULL,
  added_amount BIGINT NOT NULL,
  removed_amount BIGINT NOT NULL,
  fee_amount BIGINT NOT NULL,
  fee_tax BIGINT,
  fee_percent_micros BIGINT,
  removals VARCHAR(4000),
  sale_amount BIGINT,
  balance_amount BIGINT,
  adds_provider BOOLEAN NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}order_edit_pk PRIMARY KEY (id),
  INDEX ${prefix}order_edit_order_id (order_id, id),
  CONSTRAINT ${prefix}order_edit_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

-- A foreign key to the campaign would lock its row, for which all its buyers compete.
CREATE TABLE IF NOT EXISTS ${prefix}stacked_coupon (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  issued_coupon_id BIGINT NOT NULL,
  coupon_id BIGINT NOT NULL,
  stack_level BIGINT NOT NULL,
  discount_amount BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}stacked_coupon_pk PRIMARY KEY (id),
  INDEX ${prefix}stacked_coupon_order_id (order_id, id),
  INDEX ${prefix}stacked_coupon_coupon_id (coupon_id, order_id),
  CONSTRAINT ${prefix}stacked_coupon_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}item_exchange' AND INDEX_NAME = '${prefix}item_exchange_created_at'),
  'DO 0',
  'ALTER TABLE ${prefix}item_exchange ADD INDEX ${prefix}item_exchange_created_at (created_at)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

-- 16 keeps versions below it from starting. 17 finishes the upgrade of tables that were never used.
INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (16, UTC_TIMESTAMP(6));
INSERT IGNORE INTO ${prefix}schema_version (version, installed_at)
SELECT 17, UTC_TIMESTAMP(6) FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM ${prefix}id_block);
INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-17, UTC_TIMESTAMP(6));
