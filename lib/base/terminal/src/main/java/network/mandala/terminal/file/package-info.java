/** These classes find and write the files that commands keep on the user's machine. */
package network.mandala.terminal.file;
