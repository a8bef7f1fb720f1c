package network.mandala.network.message;

import java.util.Locale;

/** The kinds of gossip, each on a topic of its own. The topic's suffix is the protocol version. */
public enum MessageType {
  ANNOUNCE("announce", "announce"),
  WORK_OFFER("job-offer", "job"),
  JOB_CLAIM("job-claim", "claim"),
  RECEIPT("receipt", "receipt"),
  ACKNOWLEDGMENT("acknowledgment", "acknowledgment"),
  PROVIDER("provider", "provider");

  private final String topic;
  private final String schema;

  MessageType(String topic, String schema) {
    this.topic = "p2p-ai/" + topic + "/1.0";
    this.schema = schema;
  }

  /** The member {@code type} of its messages. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String topic() {
    return topic;
  }

  /** Its JSON schema, as a resource beside this class. */
  public String schemaFile() {
    return schema + ".schema.json";
  }
}
