-- What the provider asks the bridge to pay out, and Lightning invoices that top projects up.

create table bridge_withdrawal (
  id bigint not null auto_increment,
  idempotency_key varchar(100) character set ascii collate ascii_bin not null,
  network varchar(16) character set ascii collate ascii_bin not null,
  address varchar(40) character set ascii collate ascii_bin not null,
  project_id varchar(64) character set ascii collate ascii_bin null comment 'whose balance is refunded; null: the provider withdraws',
  asked bigint null comment 'null: all',
  satoshis bigint null comment 'that arrive; null: all, and not signed yet',
  state varchar(16) character set ascii collate ascii_bin not null comment 'WAITING: for the bridge, PAYING, PAID, FAILED',
  why varchar(500) not null,
  spend_id bigint null,
  debit_entry bigint null,
  actor varchar(200) not null,
  requested_at datetime(6) not null,
  primary key (id),
  unique key once (idempotency_key),
  key by_state (state, id),
  key by_address (address, id),
  constraint bridge_withdrawal_spend foreign key (spend_id) references bridge_spend (id),
  constraint bridge_withdrawal_amount check (satoshis >= 1)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table bridge_invoice (
  id bigint not null auto_increment,
  payment_hash char(64) character set ascii collate ascii_bin not null,
  project_id varchar(64) character set ascii collate ascii_bin not null,
  payment_request text character set ascii collate ascii_bin not null,
  satoshis bigint not null comment 'that are credited',
  btc_satoshis bigint not null,
  paid boolean not null default false,
  expires_at datetime(0) not null,
  due_at datetime(6) null comment 'when LND is asked again; null: never',
  leased_until datetime(6) null comment 'somebody asks LND until then',
  primary key (id),
  unique key once (payment_hash),
  key by_turn (due_at),
  key by_project (project_id, expires_at),
  constraint bridge_invoice_amount check (satoshis >= 1 and btc_satoshis >= 1)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;
