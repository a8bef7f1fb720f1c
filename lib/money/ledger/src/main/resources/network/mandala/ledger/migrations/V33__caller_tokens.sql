-- Earlier releases cannot read a role that they do not know, so such a token has the role VIEWER.
-- They cannot accept it either, because its hash is made in another way.
alter table bridge_token
  add column calls_only boolean not null default false comment 'the token has the role caller';
