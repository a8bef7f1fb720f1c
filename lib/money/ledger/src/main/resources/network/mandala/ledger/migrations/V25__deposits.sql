-- Payments to the projects' own addresses.

create table deposit_watcher (
  id int not null,
  holder varchar(64) character set ascii collate ascii_bin not null,
  leased_until datetime(6) not null,
  primary key (id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin comment = 'which replica of the bridge watches';

insert into deposit_watcher (id, holder, leased_until) values (1, '', '2000-01-01');

create table deposit_network (
  network varchar(16) character set ascii collate ascii_bin not null,
  payers text not null comment 'identity keys that may ask for an address, separated by spaces, or *',
  primary key (network)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin comment = 'the networks that are watched';

create table deposit_permit (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  payer varchar(66) character set ascii collate ascii_bin not null comment 'an identity key, or provider',
  primary key (project_id, payer)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin comment = 'who asked for the address of a testnet project';

create table deposit_address (
  address varchar(40) character set ascii collate ascii_bin not null,
  project_id varchar(64) character set ascii collate ascii_bin not null,
  network varchar(16) character set ascii collate ascii_bin not null,
  owner char(66) character set ascii collate ascii_bin not null comment 'the installation key that it derives from',
  watched boolean not null,
  offered boolean not null comment 'watched, and of the current key',
  due_at datetime(6) not null,
  awaited_until datetime(6) null comment 'a person waits for a payment',
  awaited_due_at datetime(6) not null,
  changed_at datetime(6) not null comment 'when offered changed',
  primary key (address),
  unique key once (project_id, network, owner),
  key by_turn (network, watched, due_at),
  key by_waiting (awaited_until),
  key by_change (changed_at)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table deposit_sighting (
  network varchar(16) character set ascii collate ascii_bin not null,
  txid char(64) character set ascii collate ascii_bin not null,
  satoshis bigint not null comment 'as claimed; the largest is fetched first',
  noticed_by varchar(64) character set ascii collate ascii_bin null comment 'the project that named it',
  missing boolean not null default false comment 'the index does not have it',
  attempts int not null default 0,
  due_at datetime(6) not null,
  primary key (network, txid),
  key by_size (network, satoshis),
  key by_project (noticed_by)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin comment = 'transactions that are said to pay an address, until they are fetched';

create table deposit (
  network varchar(16) character set ascii collate ascii_bin not null,
  txid char(64) character set ascii collate ascii_bin not null,
  output int not null,
  address varchar(40) character set ascii collate ascii_bin not null,
  project_id varchar(64) character set ascii collate ascii_bin not null,
  satoshis bigint not null,
  state varchar(16) character set ascii collate ascii_bin not null comment 'OPEN: followed; DROPPED: never mined; HELD: waits for its sweep; SETTLED',
  needed int not null comment 'confirmations',
  confirmations int not null default 0,
  block_height bigint null,
  block_root char(64) character set ascii collate ascii_bin null comment 'null: in no verified block',
  checked_height bigint not null default 0 comment 'of the chain at the last check',
  credit_entry bigint null comment 'null: not credited, or reversed',
  reversals int not null default 0,
  coin_id bigint null comment 'its output among those that can be spent',
  attempts int not null default 0,
  seen_at datetime(6) not null,
  due_at datetime(6) not null,
  primary key (txid, output),
  key by_state (network, state, satoshis),
  key by_project (project_id, state),
  constraint deposit_amount check (satoshis >= 1)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin;

create table payment_check (
  id bigint not null auto_increment,
  asked_at datetime(6) not null,
  taken boolean not null default false,
  findings json null,
  primary key (id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin comment = 'requests to the bridge to test its payment services';
