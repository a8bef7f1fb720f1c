package network.mandala.registry.artifact;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The files of a model in Hugging Face's layout. Code and pickles are never among them. */
public final class SafetensorsParts {
  /** The weights, unless they are in several parts. */
  public static final String WEIGHTS = "model.safetensors";

  /** Names the parts of the weights. */
  public static final String INDEX = "model.safetensors.index.json";

  public static final String CONFIG = "config.json";

  private static final List<String> BESIDE =
      List.of(
          CONFIG,
          "generation_config.json",
          "tokenizer.json",
          "tokenizer_config.json",
          "tokenizer.model",
          "vocab.json",
          "vocab.txt",
          "merges.txt",
          "added_tokens.json",
          "special_tokens_map.json",
          "chat_template.jinja",
          "chat_template.json",
          "preprocessor_config.json",
          "processor_config.json",
          "video_preprocessor_config.json",
          "hf_quant_config.json",
          "quant_config.json",
          "quantize_config.json",
          "modules.json",
          "sentence_bert_config.json",
          "1_Pooling/config.json");

  private SafetensorsParts() {}

  /** The configurations and tokenizer files that a folder has, by their names. */
  public static <E extends Exception> SequencedMap<String, Path> besideWeights(
      ModelParts.Folder<E> folder) throws E {
    var files = new LinkedHashMap<String, Path>();
    for (var name : BESIDE) {
      folder.find(name).ifPresent(file -> files.put(name, file));
    }
    return files;
  }
}
