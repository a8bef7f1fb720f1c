-- Keys that the operator makes for agents, each with what it may spend in a day.

alter table api_key
  add column agent varchar(63) character set ascii collate ascii_bin not null default '' comment 'whose pods have it; empty: a person''s',
  add column daily_budget bigint not null default 0 comment 'satoshis for each day (UTC); 0: all that the budget of the month leaves';

create table api_key_day (
  key_id bigint not null,
  day date not null comment 'UTC',
  calls bigint not null,
  msat bigint not null comment 'what they cost',
  primary key (key_id, day),
  constraint api_key_day_key foreign key (key_id) references api_key (id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;
