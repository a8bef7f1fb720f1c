-- Invitations and vouchers: codes that the provider hands out, each for one use.
create table provider_code (
  id bigint not null auto_increment,
  kind varchar(16) character set ascii collate ascii_bin not null,
  hash binary(32) not null comment 'SHA-256 of the code, which is stored nowhere',
  satoshis bigint not null comment '0 for an invitation',
  note varchar(200) not null,
  created_by varchar(200) not null,
  created_at datetime not null,
  expires_at datetime null comment 'null: never',
  revoked boolean not null default false,
  used_by varchar(66) character set ascii collate ascii_bin null comment 'the identity key of an invitation, the project of a voucher',
  used_at datetime null,
  balance_after bigint null comment 'of the project that redeemed the voucher',
  welcomed_project varchar(64) character set ascii collate ascii_bin null comment 'got the welcome credit of the invitation',
  primary key (id),
  unique key by_hash (hash),
  key by_kind (kind, id),
  key by_user (used_by)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;
