-- The index for a customer's exact email address. It only adds, so processes of version 13 keep running.

ALTER TABLE ${prefix}user ADD INDEX IF NOT EXISTS ${prefix}user_email (email);

INSERT IGNORE INTO ${prefix}schema_version (version, installed_at) VALUES (-14, UTC_TIMESTAMP(6));
