-- Bearer tokens for the bridge. Each has one role in one project.

create table bridge_token (
  id bigint unsigned not null auto_increment,
  hash binary(32) not null comment 'SHA-256 of the token, which is stored nowhere',
  project_id varchar(63) not null,
  name varchar(100) not null,
  role varchar(16) character set ascii collate ascii_bin not null,
  created_by varchar(200) not null,
  created_at datetime not null,
  expires_at datetime not null,
  revoked boolean not null default false,
  primary key (id),
  unique key by_hash (hash),
  key by_project (project_id, expires_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;
