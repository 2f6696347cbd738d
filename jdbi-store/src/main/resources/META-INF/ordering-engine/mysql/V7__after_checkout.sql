-- The part of a refund that the customer already had.
-- It only adds, so processes of version 6 keep running.

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}refund' AND COLUMN_NAME = 'returned_amount'),
  'DO 0',
  'ALTER TABLE ${prefix}refund ADD COLUMN returned_amount BIGINT');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-7, UTC_TIMESTAMP(6));
