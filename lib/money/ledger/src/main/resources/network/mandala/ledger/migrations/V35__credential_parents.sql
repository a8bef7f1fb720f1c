-- Who made each API key, and the member or token with which it ends.
-- An earlier release ignores these columns. What has ended stays ended there, because it is also marked as revoked or expired.
alter table api_key
  add column created_by varchar(200) not null default '' comment 'empty: unknown, or the installation',
  add column parent varchar(66) character set ascii collate ascii_bin not null default '' comment 'an identity key or token:ID; empty: the project',
  add column own_expires_at datetime(6) null comment 'with a parent: what was asked for, where expires_at may be the earlier expiry of a token',
  add key by_parent (parent, revoked_at);

alter table bridge_token
  add column adopted_by varchar(66) character set ascii collate ascii_bin null comment 'the identity key that is its parent in place of its creator';
