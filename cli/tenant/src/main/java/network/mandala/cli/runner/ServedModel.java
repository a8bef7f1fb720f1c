package network.mandala.cli.runner;

import java.util.regex.Pattern;
import network.mandala.cli.model.Models;
import network.mandala.cli.model.WebModel;
import network.mandala.crds.runner.Backend;
import network.mandala.crds.runner.JobType;
import network.mandala.model.SafetensorsModel;

/**
 * What a runner is told of its model.
 *
 * @param source null: it has none
 * @param sha256 null: any file will do
 * @param jobType what it may be asked for, where that is not text
 * @param storage the volume that it needs; null if the default is enough
 */
record ServedModel(String source, String sha256, Backend backend, JobType jobType, String storage) {
  private static final Pattern ONNX = Pattern.compile("(?i)[^?]*\\.onnx(\\?.*)?");
  private static final Pattern SAFETENSORS = Pattern.compile("[^?]*\\.safetensors(\\?.*)?");
  private static final int DEFAULT_STORAGE_GIB = 10;

  static ServedModel of(Models.Pushed pushed) {
    return pushed.model() instanceof SafetensorsModel weights
        ? new ServedModel(pushed.source(), null, Backend.VLLM, null, storage(weights))
        : new ServedModel(
            pushed.source(), pushed.sha256(), pushed.backend(), pushed.jobType(), null);
  }

  /** With room for the tokenizer. */
  private static String storage(SafetensorsModel weights) {
    long gib = Math.ceilDiv(weights.sizeBytes(), 1L << 30) + 1;
    return gib > DEFAULT_STORAGE_GIB ? gib + "Gi" : null;
  }

  /**
   * One that the cluster gets by itself.
   *
   * @param address of the web, of a registry or of a volume; null: there is none
   * @param sha256 null: of a model of the web what its server says, else none
   */
  static ServedModel at(String address, String sha256) {
    if (address != null && WebModel.isMeantBy(address)) {
      var web = WebModel.find(address, sha256);
      return ofName(web.file().address().toString(), web.sha256());
    }
    return ofName(address, sha256);
  }

  /** Most ONNX files make vectors; whether one makes labels is known when it is loaded. */
  private static ServedModel ofName(String source, String sha256) {
    if (source != null && SAFETENSORS.matcher(source).matches()) {
      return new ServedModel(source, sha256, Backend.VLLM, null, null);
    }
    return source != null && ONNX.matcher(source).matches()
        ? new ServedModel(source, sha256, Backend.ONNX, JobType.EMBEDDING, null)
        : new ServedModel(source, sha256, Backend.LLAMA_CPP, null, null);
  }
}
