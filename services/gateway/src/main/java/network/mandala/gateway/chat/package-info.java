/** A format-neutral model of chats. Client formats are read into it and written from it. */
package network.mandala.gateway.chat;
