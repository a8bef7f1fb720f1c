package network.mandala.model;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** Counts a model's parameters by tensor type. */
final class TensorSum {
  private final Map<Integer, Long> numbersByType = new TreeMap<>();
  private long parameters;

  void add(int type, long numbers) {
    parameters = Math.addExact(parameters, numbers);
    numbersByType.merge(type, numbers, Long::sum);
  }

  long parameters() {
    return parameters;
  }

  /** Ties go to the lower type ID. */
  String mostFrequentType() {
    int id =
        numbersByType.entrySet().stream()
            .max(
                Map.Entry.<Integer, Long>comparingByValue()
                    .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
            .orElseThrow()
            .getKey();
    return TensorType.find(id).map(TensorType::name).orElse("type " + Integer.toUnsignedString(id));
  }
}
