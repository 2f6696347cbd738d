-- The payment ledger, settings of the whole shop, reasons, shortages, and the indexes of the order query.
-- It only adds, so processes of version 5 keep running.
-- No row is rewritten. MySQL has no ADD COLUMN IF NOT EXISTS, so the script first looks for the columns.

CREATE TABLE IF NOT EXISTS ${prefix}setting (
  id BIGINT NOT NULL,
  name VARCHAR(255) NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}setting_pk PRIMARY KEY (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order' AND COLUMN_NAME = 'deducted_amount'),
  'DO 0',
  'ALTER TABLE ${prefix}order ADD COLUMN deducted_amount BIGINT, ADD COLUMN settled_amount BIGINT, ADD COLUMN coupon_id BIGINT, ADD COLUMN is_expired BOOLEAN DEFAULT FALSE NOT NULL');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}refund' AND COLUMN_NAME = 'deducted_amount'),
  'DO 0',
  'ALTER TABLE ${prefix}refund ADD COLUMN deducted_amount BIGINT, ADD COLUMN released_amount BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}repayment' AND COLUMN_NAME = 'kind'),
  'DO 0',
  'ALTER TABLE ${prefix}repayment ADD COLUMN kind VARCHAR(20), ADD COLUMN matched_amount BIGINT, ADD COLUMN attempts BIGINT, ADD COLUMN attempted_at DATETIME(6), ADD COLUMN retry_at DATETIME(6), ADD COLUMN last_error VARCHAR(255)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}product_details' AND COLUMN_NAME = 'shortage'),
  'DO 0',
  'ALTER TABLE ${prefix}product_details ADD COLUMN shortage BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}event' AND COLUMN_NAME = 'subtype'),
  'DO 0',
  'ALTER TABLE ${prefix}event ADD COLUMN subtype VARCHAR(40)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

CREATE TABLE IF NOT EXISTS ${prefix}order_reason (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  version BIGINT NOT NULL,
  kind VARCHAR(20) NOT NULL,
  reason VARCHAR(255) NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}order_reason_pk PRIMARY KEY (id),
  INDEX ${prefix}order_reason_order_id (order_id, id),
  CONSTRAINT ${prefix}order_reason_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order' AND INDEX_NAME = '${prefix}order_unshipped'),
  'DO 0',
  'ALTER TABLE ${prefix}order ADD INDEX ${prefix}order_unshipped (status, shipped_at, created_at, id)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order' AND INDEX_NAME = '${prefix}order_coupon_id'),
  'DO 0',
  'ALTER TABLE ${prefix}order ADD INDEX ${prefix}order_coupon_id (coupon_id, created_at, id)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}issued_coupon' AND INDEX_NAME = '${prefix}issued_coupon_holders'),
  'DO 0',
  'ALTER TABLE ${prefix}issued_coupon ADD INDEX ${prefix}issued_coupon_holders (coupon_id, created_at, id)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-6, UTC_TIMESTAMP(6));
