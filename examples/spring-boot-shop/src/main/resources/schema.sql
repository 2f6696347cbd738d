-- The shop's own tables. The engine and Spring Session create theirs.
CREATE TABLE IF NOT EXISTS account (
  email VARCHAR(255) PRIMARY KEY,
  user_id BIGINT NOT NULL,
  password_hash VARCHAR(255) NOT NULL
);

CREATE TABLE IF NOT EXISTS guest (
  account_id BIGINT NOT NULL,
  id BIGINT NOT NULL UNIQUE,
  PRIMARY KEY (account_id, id)
);
