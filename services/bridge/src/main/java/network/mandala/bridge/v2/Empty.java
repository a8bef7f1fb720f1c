package network.mandala.bridge.v2;

/** A request or a reply without members. */
record Empty() {}
