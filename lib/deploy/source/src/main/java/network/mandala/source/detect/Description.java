package network.mandala.source.detect;

import java.util.List;
import network.mandala.plan.Notice;

/**
 * What the file that describes an application says. It is the result of the stage detect.
 *
 * @param ways the best first; only a document may show more than one
 * @param isDocument whether the ways are examples, which their authors may change freely
 * @param leftOut the notices that follow those of the chosen way
 */
public record Description(List<Facts> ways, boolean isDocument, List<Notice> leftOut) {
  public static Description ofFile(Facts only) {
    return new Description(List.of(only), false, List.of());
  }
}
