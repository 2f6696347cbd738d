-- Holds, payment terms, the tax of items, and the index for unpaid shipments.
-- It only adds, so processes of version 15 keep running.

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order' AND COLUMN_NAME = 'holds'),
  'DO 0',
  'ALTER TABLE ${prefix}order ADD COLUMN holds VARCHAR(255), ADD COLUMN term_days BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order_item' AND COLUMN_NAME = 'checkout_tax'),
  'DO 0',
  'ALTER TABLE ${prefix}order_item ADD COLUMN checkout_tax BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}shipment_item' AND INDEX_NAME = '${prefix}shipment_item_created_at'),
  'DO 0',
  'ALTER TABLE ${prefix}shipment_item ADD INDEX ${prefix}shipment_item_created_at (created_at)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-16, UTC_TIMESTAMP(6));
