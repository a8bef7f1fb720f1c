package network.mandala.bridge.exec;

import java.util.Optional;
import network.mandala.tenant.api.exec.TerminalSize;

/**
 * Input for a running command.
 *
 * @param bytes may be none
 * @param last whether no more comes
 * @param terminal its new size; empty: as it was
 */
public record ExecInput(byte[] bytes, boolean last, Optional<TerminalSize> terminal) {}
