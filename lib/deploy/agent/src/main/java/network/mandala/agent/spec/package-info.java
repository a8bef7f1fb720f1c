/** What a push, a commit or a setting makes of an Agent's spec. */
@NullMarked
package network.mandala.agent.spec;

import org.jspecify.annotations.NullMarked;
