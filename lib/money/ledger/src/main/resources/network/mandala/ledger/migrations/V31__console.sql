-- How browsers sign in to the console. Tokens and codes are stored only as SHA-256.

create table console_session (
  id bigint unsigned not null auto_increment,
  hash binary(32) not null,
  identity_key char(66) character set ascii collate ascii_bin not null,
  method varchar(16) character set ascii collate ascii_bin not null,
  passkey_id bigint unsigned null,
  user_agent varchar(200) not null,
  address varchar(64) not null,
  signed_in_at datetime not null,
  last_used_at datetime not null,
  primary key (id),
  unique key by_hash (hash),
  key by_identity (identity_key),
  key by_last_use (last_used_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table console_link (
  hash binary(32) not null,
  identity_key char(66) character set ascii collate ascii_bin not null,
  expires_at datetime(6) not null,
  primary key (hash)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table console_passkey (
  id bigint unsigned not null auto_increment,
  credential_hash binary(32) not null comment 'SHA-256 of the credential ID',
  credential_id varbinary(1023) not null,
  credential blob not null comment 'attested credential data, which holds the public key',
  sign_count bigint not null,
  identity_key char(66) character set ascii collate ascii_bin not null,
  name varchar(100) not null,
  created_at datetime not null,
  last_used_at datetime null,
  primary key (id),
  unique key by_credential (credential_hash),
  key by_identity (identity_key)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;
