package network.mandala.admin.migrate;

import java.net.URI;
import network.mandala.ledger.testing.MySqlServer;
import org.jdbi.v3.core.Jdbi;

/** The tables of a Mandala Node that the import reads, in a new database of a real MySQL. */
final class OlderDatabase {
  static final String PASSWORD = "5ec7e7@/#";

  private final Jdbi jdbi;
  private final URI address;

  OlderDatabase(MySqlServer mysql) {
    var url = mysql.another().jdbcUrl();
    address = URI.create(url.substring("jdbc:".length()));
    jdbi = Jdbi.create(url, "root", "");
    execute(
        """
        create table projects (
          id int unsigned auto_increment primary key, project_uuid varchar(32) unique,
          name varchar(255), private_key varchar(64), network varchar(7),
          balance decimal(20,8) default 0, web_ui_config varchar(255),
          created_at timestamp default current_timestamp, frontend_custom_domain varchar(255),
          backend_custom_domain varchar(255), engine_config varchar(255),
          admin_bearer_token varchar(64), agent_config text,
          requires_blockchain_funding bool default false)
        """);
    execute(
        """
        create table project_admins (
          project_id int unsigned references projects (id) on delete cascade,
          identity_key varchar(66), added_at timestamp default current_timestamp,
          primary key (project_id, identity_key))
        """);
    execute("create user if not exists reader identified by '%s'".formatted(PASSWORD));
    execute("grant select on `%s`.* to reader".formatted(address.getPath().substring(1)));
  }

  /** For a user who may only read. */
  String url() {
    return "mysql://reader:%s@%s%s".formatted(PASSWORD, address.getAuthority(), address.getPath());
  }

  /** The admins were added one day after another. */
  void add(String id, String network, String balance, String... admins) {
    execute(
        "insert into projects (project_uuid, network, balance) values (?, ?, ?)",
        id,
        network,
        balance);
    for (int i = 0; i < admins.length; i++) {
      execute(
          """
          insert into project_admins
          select id, ?, timestamp('2025-01-01') + interval ? day from projects where project_uuid = ?
          """,
          admins[i],
          i,
          id);
    }
  }

  void set(String id, String column, Object value) {
    execute("update projects set %s = ? where project_uuid = ?".formatted(column), value, id);
  }

  void execute(String sql, Object... values) {
    jdbi.useHandle(handle -> handle.execute(sql, values));
  }
}
