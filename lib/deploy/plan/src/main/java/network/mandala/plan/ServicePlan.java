package network.mandala.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * One agent of an application.
 *
 * @param spec the fields of its Agent, without the artifact
 * @param takes which of the person's variables it gets
 * @param build null for an image
 * @param process whether it is a further process of the main program
 */
public record ServicePlan(
    String name, ObjectNode spec, List<String> takes, BuildPlan build, boolean process) {}
