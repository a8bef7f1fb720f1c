-- Projects whose spec.block is set, so that the gateway refuses their keys. The operator keeps it current.

create table project_block (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  primary key (project_id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

-- Alerts that the provider was told of, and that have not been reported as resolved.

create table provider_alert (
  recipient char(64) character set ascii collate ascii_bin not null comment 'SHA-256 of the address, which may hold a secret',
  rule varchar(100) not null,
  labels varchar(500) not null,
  primary key (recipient, rule, labels)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;
