-- Old rows, compressed, behind signed checkpoints. An archive is inserted in the transaction that deletes its rows.

create table archive (
  project_id varchar(64) character set ascii collate ascii_bin not null comment 'or * for model calls that no project paid',
  number bigint not null comment '1 for the first of a project',
  last_sequence bigint not null comment 'of the receipts in this and earlier archives, like the next three',
  last_entry_id bigint not null,
  last_call_id bigint not null,
  last_hold_id bigint not null,
  first_entry_id bigint not null comment '0 without entries',
  entry_kinds varchar(1000) character set ascii collate ascii_bin not null comment 'separated by commas',
  entries_from bigint not null comment 'seconds since 1970, like the next three; 0 without such rows',
  entries_until bigint not null,
  windows_from bigint not null,
  windows_until bigint not null,
  checkpoint mediumtext not null comment 'JSON: what is signed',
  signature varchar(144) character set ascii collate ascii_bin not null,
  public_key char(66) character set ascii collate ascii_bin not null,
  content_bytes bigint not null,
  content longblob not null comment 'JSON in gzip',
  primary key (project_id, number),
  key by_sequence (project_id, last_sequence),
  key by_window (project_id, windows_until, windows_from)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create trigger archive_is_never_changed before update on archive for each row
  signal sqlstate '45000' set message_text = 'an archive is never changed';
create trigger archive_is_never_deleted before delete on archive for each row
  signal sqlstate '45000' set message_text = 'an archive is never deleted';

-- Daily totals of the rows that an archive replaced. A total of any time is these plus the live rows.

create table archived_entries (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  number bigint not null,
  line int not null,
  day date not null,
  kind varchar(16) character set ascii collate ascii_bin not null,
  entries bigint not null,
  added bigint not null comment 'to tenant_funds and holds together',
  removed bigint not null,
  charged bigint not null comment 'the part of removed that became revenue',
  tenant_funds bigint not null,
  primary key (project_id, number, line),
  key by_day (day)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table archived_usage (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  number bigint not null,
  line int not null,
  day date not null comment 'on which the windows start',
  item varchar(170) character set ascii collate ascii_bin not null,
  quantity decimal(30) not null,
  msat decimal(30) not null,
  primary key (project_id, number, line),
  key by_day (day)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table archived_calls (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  number bigint not null,
  line int not null,
  day date not null,
  model varchar(200) not null,
  calls bigint not null,
  input_tokens bigint not null,
  output_tokens bigint not null,
  msat bigint not null,
  primary key (project_id, number, line),
  key by_day (day)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table archive_start (
  migrated_at datetime(6) not null comment 'billing archives nothing for a while after it, so that an upgrade can be rolled back',
  primary key (migrated_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

insert into archive_start (migrated_at) values (utc_timestamp(6));

create table audit_cursor (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  position mediumtext not null comment 'JSON: how far the last audit without findings came',
  primary key (project_id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

delimiter $$

create trigger entry_is_only_archived before delete on entry for each row
begin
  if old.kind not in ('DEBIT', 'HOLD', 'CAPTURE', 'RELEASE')
    or old.id > coalesce((select last_entry_id from archive where project_id = old.project_id order by number desc limit 1), 0) then
    signal sqlstate '45000' set message_text = 'an entry of the journal is never deleted: post another one';
  end if;
end$$

create trigger receipt_is_only_archived before delete on receipt for each row
begin
  if old.sequence > coalesce((select last_sequence from archive where project_id = old.project_id order by number desc limit 1), 0) then
    signal sqlstate '45000' set message_text = 'a receipt is never deleted, only archived';
  end if;
end$$

create trigger charge_is_only_archived before delete on charge for each row
begin
  if old.sequence > coalesce((select last_sequence from archive where project_id = old.project_id order by number desc limit 1), 0) then
    signal sqlstate '45000' set message_text = 'a charge is never deleted, only archived';
  end if;
end$$

create trigger hold_is_only_archived before delete on hold for each row
begin
  if old.state = 'OPEN' or old.idempotency_key not like 'inference:%'
    or old.id > coalesce((select last_hold_id from archive where project_id = old.project_id order by number desc limit 1), 0) then
    signal sqlstate '45000' set message_text = 'a hold is never deleted: release it';
  end if;
end$$

create trigger gateway_call_is_only_archived before delete on gateway_call for each row
begin
  if old.id > coalesce((select last_call_id from archive where project_id = coalesce(old.project_id, '*') order by number desc limit 1), 0) then
    signal sqlstate '45000' set message_text = 'a metered call is never deleted, only archived';
  end if;
end$$

-- A process that knows no archives would take an archived window for one that was never charged.
create trigger charge_respects_archives before insert on charge for each row
begin
  if @mandala_reads_archives is null and exists (
    select 1 from archive force index (by_window) where project_id = new.project_id
      and windows_until > timestampdiff(second, '1970-01-01', new.window_start)
      and windows_from < timestampdiff(second, '1970-01-01', new.window_start) + new.window_seconds) then
    signal sqlstate '45000' set message_text = 'this window may be charged in an archive: upgrade billing';
  end if;
end$$

delimiter ;

drop trigger entry_is_never_deleted;
drop trigger receipt_is_never_deleted;
drop trigger charge_is_never_deleted;
drop trigger hold_is_never_deleted;
drop trigger gateway_call_is_never_deleted;
