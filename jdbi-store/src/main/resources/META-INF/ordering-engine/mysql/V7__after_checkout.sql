-- Open payments, shipments, the application's own discounts, the details of refunds, order histories and reports.
-- It only adds, so processes of version 6 keep running.

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order' AND COLUMN_NAME = 'own_discount'),
  'DO 0',
  'ALTER TABLE ${prefix}order ADD COLUMN own_discount BIGINT, ADD COLUMN open_payments BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order_item' AND COLUMN_NAME = 'own_discount'),
  'DO 0',
  'ALTER TABLE ${prefix}order_item ADD COLUMN own_discount BIGINT, ADD COLUMN shipped BIGINT, ADD COLUMN returned BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}refund' AND COLUMN_NAME = 'returned_amount'),
  'DO 0',
  'ALTER TABLE ${prefix}refund ADD COLUMN returned_amount BIGINT, ADD COLUMN units BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}product_details' AND COLUMN_NAME = 'count_version'),
  'DO 0',
  'ALTER TABLE ${prefix}product_details ADD COLUMN count_version BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}stock_adjustment' AND COLUMN_NAME = 'shelf_units'),
  'DO 0',
  'ALTER TABLE ${prefix}stock_adjustment ADD COLUMN shelf_units BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

CREATE TABLE IF NOT EXISTS ${prefix}open_payment (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  reference VARCHAR(255) NOT NULL,
  check_at DATETIME(6),
  created_at DATETIME(6) NOT NULL,
  modified_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}open_payment_pk PRIMARY KEY (id),
  INDEX ${prefix}open_payment_order_id (order_id, id),
  INDEX ${prefix}open_payment_check_at (check_at, id),
  CONSTRAINT ${prefix}open_payment_reference_key UNIQUE (reference),
  CONSTRAINT ${prefix}open_payment_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

CREATE TABLE IF NOT EXISTS ${prefix}shipment_item (
  id BIGINT NOT NULL,
  shipment_id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  order_item_id BIGINT NOT NULL,
  product_detail_id BIGINT NOT NULL,
  quantity BIGINT NOT NULL,
  reference VARCHAR(255),
  created_at DATETIME(6) NOT NULL,
  voided_at DATETIME(6),
  CONSTRAINT ${prefix}shipment_item_pk PRIMARY KEY (id),
  INDEX ${prefix}shipment_item_order_id (order_id, id),
  INDEX ${prefix}shipment_item_option (product_detail_id, created_at),
  CONSTRAINT ${prefix}shipment_item_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id),
  CONSTRAINT ${prefix}shipment_item_quantity_check CHECK (quantity > 0)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

CREATE TABLE IF NOT EXISTS ${prefix}order_change (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  kind VARCHAR(20) NOT NULL,
  amount BIGINT NOT NULL,
  reference VARCHAR(255),
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}order_change_pk PRIMARY KEY (id),
  INDEX ${prefix}order_change_order_id (order_id, id),
  CONSTRAINT ${prefix}order_change_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}repayment' AND INDEX_NAME = '${prefix}repayment_reversals'),
  'DO 0',
  'ALTER TABLE ${prefix}repayment ADD INDEX ${prefix}repayment_reversals (kind, failed_at, movement, order_id)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}product_details' AND INDEX_NAME = '${prefix}product_details_shortage'),
  'DO 0',
  'ALTER TABLE ${prefix}product_details ADD INDEX ${prefix}product_details_shortage (shortage)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-7, UTC_TIMESTAMP(6));
