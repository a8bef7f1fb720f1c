package network.mandala.admin;

import java.util.List;
import network.mandala.admin.backup.BackupCommand;
import network.mandala.admin.doctor.DoctorCommand;
import network.mandala.admin.install.DemoCommand;
import network.mandala.admin.install.DownCommand;
import network.mandala.admin.install.EnvCommand;
import network.mandala.admin.install.InstallCommand;
import network.mandala.admin.install.StatusCommand;
import network.mandala.admin.install.UpCommand;
import network.mandala.admin.migrate.MigrateCommand;
import network.mandala.admin.rotation.RotateCommand;
import network.mandala.admin.server.ServerCommand;
import network.mandala.cli.CommandProvider;

/** Adds the provider's commands to {@code mandala}. */
public final class AdminCommands implements CommandProvider {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        UpCommand.class,
        DemoCommand.class,
        DownCommand.class,
        StatusCommand.class,
        EnvCommand.class,
        InstallCommand.class,
        ServerCommand.class,
        DoctorCommand.class,
        BackupCommand.class,
        RotateCommand.class,
        MigrateCommand.class);
  }
}
