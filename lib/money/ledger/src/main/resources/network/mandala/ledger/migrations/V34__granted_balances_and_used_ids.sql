-- The granted balance is computed from the journal, so no writer of any release has to maintain it.
create table granted_balance (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  entry_id bigint not null comment 'the newest entry that is counted',
  balance bigint not null comment 'tenant_funds and holds',
  granted bigint not null,
  paid_in bigint not null comment 'payments, less the paid money that left or was taken back',
  booked_as_paid mediumtext not null comment 'JSON: by entry, the part of its node_wallet line that is granted credit',
  primary key (project_id),
  constraint granted_within_balance check (granted between 0 and greatest(balance, 0))
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin comment = 'where the next computation continues; any row may be deleted';

-- A project can be deleted before the operator has opened its account.
create table bridge_created_project (
  project_id varchar(64) character set ascii collate ascii_bin not null,
  primary key (project_id)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin comment = 'IDs that were derived from an idempotency key, kept after deletion';

-- From now on, closing an account does this.
update api_key k join project p on p.project_id = k.project_id
  set k.revoked_at = p.closed_at where p.closed_at is not null and k.revoked_at is null;
update bridge_token t join project p on p.project_id = t.project_id
  set t.revoked = true where p.closed_at is not null;
