-- A browser that signs in again keeps its session, and gets a new token for it.
-- Earlier releases find that token by its hash, and count the session's age from signed_in_at.
alter table console_session
  add column first_hash binary(32) null comment 'of the token that began it; null until it is renewed',
  add column confirmed_at datetime null comment 'when it was last renewed',
  add unique key by_first_hash (first_hash);

-- The passkeys that renewed a session. The one that began it is in console_session.
create table console_session_passkey (
  session_id bigint unsigned not null,
  passkey_id bigint unsigned not null,
  primary key (session_id, passkey_id),
  foreign key (session_id) references console_session (id) on delete cascade
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;
