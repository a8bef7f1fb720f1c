package network.mandala.bridge.exec;

import java.time.Duration;

/**
 * Limits for commands in agents.
 *
 * @param time longest time of one
 * @param atOnce that one replica runs
 * @param atOnceInProject of these, for one project
 * @param mostBytes that one may write
 */
public record ExecSettings(Duration time, int atOnce, int atOnceInProject, long mostBytes) {}
