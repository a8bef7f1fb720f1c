package network.mandala.bridge.exec;

/**
 * For whom a command runs, and where.
 *
 * @param project its id
 * @param agent its name
 * @param identity the key of the one who asked, in hexadecimal digits
 */
public record ExecOwner(String project, String agent, String identity) {}
