-- Routers that were put on lists of the gateway while it runs; every replica reads them.

create table gateway_routers (
  only tinyint not null default 1 comment 'there is one row at most: who writes last has written all of it',
  lists mediumtext character set ascii collate ascii_bin not null comment 'JSON with the keys that are allowed, followed, muted and blocked',
  primary key (only),
  constraint gateway_routers_once check (only = 1)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;
