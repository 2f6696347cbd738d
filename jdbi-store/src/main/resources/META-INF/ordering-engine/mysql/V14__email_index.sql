-- The index for a customer's exact email address. It only adds, so processes of version 13 keep running.

SET @change = IF(
  EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.STATISTICS
    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '${prefix}user' AND INDEX_NAME = '${prefix}user_email'),
  'DO 0',
  'ALTER TABLE ${prefix}user ADD INDEX ${prefix}user_email (email)');
PREPARE change_table FROM @change;
EXECUTE change_table;
DEALLOCATE PREPARE change_table;

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-14, UTC_TIMESTAMP(6));
