/**
 * What a folder of source says about itself: {@link
 * network.mandala.source.detect.build.BuildPlanner} makes a {@link network.mandala.plan.BuildPlan}
 * of the names of its files and the text of small ones. Nothing of the folder runs for that, and
 * nothing but {@link network.mandala.source.FolderFiles} reads a disk. The command line, the bridge
 * and the builder use the same plan.
 */
package network.mandala.source;
