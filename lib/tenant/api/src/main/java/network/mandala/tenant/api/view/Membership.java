package network.mandala.tenant.api.view;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import network.mandala.crds.project.Role;
import network.mandala.tenant.api.schema.Omittable;

/** What an invitation link gives to the key that presents it. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Membership(
    @JsonPropertyDescription("Its ID.") String project,
    String name,
    Role role,
    @Omittable("The link's maker. Absent if the link changes nothing for the caller.")
        String invitedBy) {}
