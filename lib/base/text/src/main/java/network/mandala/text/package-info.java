/** These classes parse and sanitize text, and need only the JDK. */
package network.mandala.text;
