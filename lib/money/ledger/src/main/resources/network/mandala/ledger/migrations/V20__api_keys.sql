-- Keys of projects, for programs that call models as they call OpenAI. The keys themselves are nowhere in here.

create table api_key (
  id bigint not null auto_increment,
  project_id varchar(64) character set ascii collate ascii_bin not null,
  hash binary(32) not null comment 'SHA-256 of the key, which is 256 random bits: it needs no salt',
  hint varchar(12) character set ascii collate ascii_bin not null comment 'how the key begins, for people',
  name varchar(100) not null,
  per_minute int not null comment 'calls; 0: any number',
  budget bigint not null comment 'satoshis for each month (UTC); 0: all that the project has',
  created_at datetime(6) not null,
  expires_at datetime(6) null,
  revoked_at datetime(6) null,
  minute bigint not null default 0 comment 'the last one in which a call was counted, since 1970',
  calls int not null default 0 comment 'in that minute',
  primary key (id),
  unique key by_hash (hash),
  key by_project (project_id, id),
  constraint api_key_project foreign key (project_id) references project (project_id),
  constraint api_key_limits check (per_minute >= 0 and budget >= 0)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table api_key_month (
  key_id bigint not null,
  month char(7) character set ascii collate ascii_bin not null comment 'as 2026-12, UTC',
  calls bigint not null,
  msat bigint not null comment 'what they cost',
  last_at datetime(3) not null,
  primary key (key_id, month),
  constraint api_key_month_key foreign key (key_id) references api_key (id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table api_key_hold (
  hold_id bigint not null,
  key_id bigint not null,
  primary key (hold_id),
  key by_key (key_id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin comment = 'money set aside for calls of keys that have a budget';
