-- Write-offs, and the indexes of daily totals and open work. It only adds, so processes of version 7 keep running.

CREATE TABLE IF NOT EXISTS ${prefix}write_off (
  id BIGINT NOT NULL,
  order_id BIGINT NOT NULL,
  amount BIGINT NOT NULL,
  reversals BIGINT NOT NULL,
  created_at DATETIME(6) NOT NULL,
  CONSTRAINT ${prefix}write_off_pk PRIMARY KEY (id),
  INDEX ${prefix}write_off_order_id (order_id, id),
  CONSTRAINT ${prefix}write_off_order_id_fk FOREIGN KEY (order_id) REFERENCES ${prefix}order (id)
) ENGINE = InnoDB, CHARACTER SET = utf8mb4, COLLATE = utf8mb4_0900_bin;

-- Marks the orders that look like open work, but have nothing to ship and nothing due. The version skips concurrent changes.
UPDATE (SELECT DISTINCT o.id, o.version FROM ${prefix}order AS o
  WHERE o.open_payments IS NULL AND (o.outside_amount IS NOT NULL OR (o.status = 'PAID' AND o.shipped_at IS NULL))
    AND CASE o.status WHEN 'CANCELLED' THEN o.outside_amount + COALESCE(o.settled_amount, 0) >= 0 WHEN 'PAID' THEN
      (o.shipped_at IS NOT NULL OR (SELECT SUM(i.quantity - i.refunded) FROM ${prefix}order_item AS i WHERE i.order_id = o.id) = 0)
      AND (o.outside_amount IS NULL OR o.payment_amount - COALESCE(o.chosen_balance_amount, o.balance_amount, 0) <= CASE
        WHEN (SELECT COUNT(*) FROM ${prefix}repayment AS r WHERE r.order_id = o.id
          AND (r.kind LIKE '%REVERSAL' OR (r.kind IS NULL AND r.movement IS NOT NULL))) > 0
        THEN o.outside_amount + COALESCE(o.settled_amount, 0)
        ELSE (SELECT SUM(p.received) FROM ${prefix}outside_payment AS p WHERE p.order_id = o.id AND NOT p.is_refused) END) END) AS c
STRAIGHT_JOIN ${prefix}order AS t FORCE INDEX (PRIMARY) ON t.id = c.id
SET t.open_payments = 0 WHERE t.version = c.version AND t.open_payments IS NULL;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}refund' AND INDEX_NAME = '${prefix}refund_created_at'),
  'DO 0',
  'ALTER TABLE ${prefix}refund ADD INDEX ${prefix}refund_created_at (created_at)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order_change' AND INDEX_NAME = '${prefix}order_change_created_at'),
  'DO 0',
  'ALTER TABLE ${prefix}order_change ADD INDEX ${prefix}order_change_created_at (created_at)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}repayment' AND INDEX_NAME = '${prefix}repayment_failed_at'),
  'DO 0',
  'ALTER TABLE ${prefix}repayment ADD INDEX ${prefix}repayment_failed_at (failed_at)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}payment' AND INDEX_NAME = '${prefix}payment_paid_at'),
  'DO 0',
  'ALTER TABLE ${prefix}payment ADD INDEX ${prefix}payment_paid_at (paid_at), ADD INDEX ${prefix}payment_refunded (status, modified_at)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}outside_payment' AND INDEX_NAME = '${prefix}outside_payment_created_at'),
  'DO 0',
  'ALTER TABLE ${prefix}outside_payment ADD INDEX ${prefix}outside_payment_created_at (created_at), ADD INDEX ${prefix}outside_payment_modified_at (modified_at)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}balance_history' AND INDEX_NAME = '${prefix}balance_history_time'),
  'DO 0',
  'ALTER TABLE ${prefix}balance_history ADD INDEX ${prefix}balance_history_time (created_at)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}order' AND INDEX_NAME = '${prefix}order_open'),
  'DO 0',
  'ALTER TABLE ${prefix}order ADD INDEX ${prefix}order_open (open_payments, outside_amount, status, shipped_at, created_at, id)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-8, UTC_TIMESTAMP(6));
