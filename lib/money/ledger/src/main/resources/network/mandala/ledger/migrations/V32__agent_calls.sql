-- Paid calls of agents. They use holds and entries of the kinds that earlier releases read.

alter table api_key
  add column max_price bigint not null default 0 comment 'satoshis for one call of an agent; 0: a key for models',
  add column agents varchar(8000) character set ascii collate ascii_bin not null default '' comment 'PROJECT/NAME, separated by spaces; empty: any';

alter table account
  add column share_carry smallint not null default 0 comment 'ten-thousandths of a satoshi of the provider''s share, not yet taken';

alter table hold
  add column key_id bigint null comment 'of a call: the API key whose budget it counts against',
  add column payee_id varchar(64) character set ascii collate ascii_bin null comment 'of a call, like the next two',
  add column agent varchar(63) character set ascii collate ascii_bin null,
  add column path varchar(1024) null;

create table agent_call (
  id bigint not null auto_increment,
  hold_id bigint not null,
  payer_id varchar(64) character set ascii collate ascii_bin not null,
  payee_id varchar(64) character set ascii collate ascii_bin not null,
  satoshis bigint not null,
  share bigint not null comment 'the provider''s part',
  body text not null comment 'canonical JSON: what is signed',
  signature varchar(144) character set ascii collate ascii_bin not null,
  public_key char(66) character set ascii collate ascii_bin not null,
  at datetime(6) not null,
  primary key (id),
  unique key once (hold_id),
  key by_payer (payer_id, id, satoshis, share),
  key by_payee (payee_id, id, satoshis, share),
  constraint agent_call_amounts check (satoshis > 0 and share between 0 and satoshis)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table agent_call_day (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  side varchar(8) character set ascii collate ascii_bin not null comment 'PAID or EARNED',
  day date not null comment 'UTC',
  agent varchar(63) character set ascii collate ascii_bin not null comment 'empty for PAID',
  calls bigint not null,
  satoshis bigint not null,
  share bigint not null,
  primary key (project_id, side, day, agent),
  key by_day (day)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin comment = 'totals of all calls, live and archived';

-- Not in `archive`, whose content earlier releases must read, and which holds each row for one project only.
create table agent_call_archive (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  side varchar(8) character set ascii collate ascii_bin not null,
  first_id bigint not null,
  last_id bigint not null,
  calls bigint not null,
  satoshis bigint not null,
  share bigint not null,
  content longblob not null comment 'a line for each receipt, in gzip',
  primary key (project_id, side, first_id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create trigger agent_call_is_never_changed before update on agent_call for each row
  signal sqlstate '45000' set message_text = 'a paid call is never changed';
create trigger agent_call_archive_is_never_changed before update on agent_call_archive for each row
  signal sqlstate '45000' set message_text = 'an archive is never changed';
create trigger agent_call_archive_is_never_deleted before delete on agent_call_archive for each row
  signal sqlstate '45000' set message_text = 'an archive is never deleted';

delimiter $$

create trigger agent_call_is_only_archived before delete on agent_call for each row
begin
  if old.id > coalesce((select last_id from agent_call_archive where project_id = old.payee_id and side = 'EARNED' order by first_id desc limit 1), 0) then
    signal sqlstate '45000' set message_text = 'a paid call is never deleted, only archived';
  end if;
end$$

create trigger hold_of_a_call_is_only_archived before delete on hold for each row
begin
  if old.state = 'OPEN' or (old.idempotency_key not like 'inference:%' and old.idempotency_key not like 'call:%')
    or old.id > coalesce((select last_hold_id from archive where project_id = old.project_id order by number desc limit 1), 0) then
    signal sqlstate '45000' set message_text = 'a hold is never deleted: release it';
  end if;
end$$

delimiter ;

drop trigger hold_is_only_archived;
