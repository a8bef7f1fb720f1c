package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;

/** A variable of an agent. A secret never has a value here. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Variable(String name, boolean secret, String value) {}
