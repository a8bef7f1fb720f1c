package network.mandala.bridge.v2;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The reply to the removal of a session or a passkey. */
record RemovedCredential(@JsonPropertyDescription("Its ID.") String removed) {}
