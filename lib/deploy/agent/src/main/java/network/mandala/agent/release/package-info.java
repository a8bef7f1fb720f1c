/** How releases are named and compared. */
@NullMarked
package network.mandala.agent.release;

import org.jspecify.annotations.NullMarked;
