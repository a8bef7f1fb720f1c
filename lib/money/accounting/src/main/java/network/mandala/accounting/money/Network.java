package network.mandala.accounting.money;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Satoshis belong to one blockchain network. A Project's spec has an enum with the same names. */
public enum Network {
  @JsonProperty("main")
  MAIN,
  @JsonProperty("test")
  TEST
}
