/** The parts of an agent that hold data, their claims and their sizes. */
@NullMarked
package network.mandala.agent.volume;

import org.jspecify.annotations.NullMarked;
