-- The index for a customer's exact email address. It only adds, so processes of version 13 keep running.

CREATE INDEX IF NOT EXISTS ${prefix}user_email ON ${prefix}user (email COLLATE "C", id) WHERE email IS NOT NULL;

INSERT INTO ${prefix}schema_version (version, installed_at)
SELECT -14, CURRENT_TIMESTAMP WHERE NOT EXISTS (SELECT 1 FROM ${prefix}schema_version WHERE version = -14);
