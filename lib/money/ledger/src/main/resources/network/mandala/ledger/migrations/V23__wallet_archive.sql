-- Which rows have a copy outside the cluster, from which their outputs can be spent after a restore.

alter table bridge_payment
  add column archived boolean not null default false,
  add key to_archive (archived, state);

alter table bridge_spend
  add column archived boolean not null default false,
  add key to_archive (archived, state);
