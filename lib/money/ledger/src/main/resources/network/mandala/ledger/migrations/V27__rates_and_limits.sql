-- The exchange rate that a price list was computed with. Lists without a currency have no row.
create table price_rate (
  version bigint not null,
  currency char(3) character set ascii collate ascii_bin not null,
  satoshis_per_unit bigint not null,
  configured_satoshis_per_unit bigint not null comment 'the rate in the chart at that time',
  primary key (version),
  constraint price_rate_of_list foreign key (version) references price_list (version),
  constraint price_rate_positive check (satoshis_per_unit > 0 and configured_satoshis_per_unit > 0)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create trigger price_rate_is_never_changed before update on price_rate for each row
  signal sqlstate '45000' set message_text = 'a rate is never changed: publish another list';
create trigger price_rate_is_never_deleted before delete on price_rate for each row
  signal sqlstate '45000' set message_text = 'a rate is never deleted: publish another list';

alter table account
  add column daily_limit bigint null comment 'what the tenant allows per UTC day',
  add column spent_on date null comment 'the last UTC day with a charge',
  add column spent bigint not null default 0 comment 'on that day',
  add key by_limit (daily_limit),
  add constraint account_limit_positive check (daily_limit > 0);

-- A trigger, so that every kind of charge counts, also from a process that is not upgraded yet.
create trigger account_counts_spending before update on account for each row
  set new.spent = if(new.provider_revenue > old.provider_revenue,
        if(old.spent_on = utc_date(), old.spent, 0) + new.provider_revenue - old.provider_revenue, new.spent),
      new.spent_on = if(new.provider_revenue > old.provider_revenue, utc_date(), new.spent_on);
