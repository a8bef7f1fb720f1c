package network.mandala.source.detect.python;

import java.util.Map;

/**
 * One module that a file imports.
 *
 * @param dots how many stand before it: 1 is the folder of the file
 * @param module {@code fastapi.responses}; empty in {@code from . import views}
 * @param names what is taken from it, by the name that it has in the file
 */
record Import(int dots, String module, Map<String, String> names) {

  /** The package at its beginning. */
  String top() {
    int dot = module.indexOf('.');
    return dot < 0 ? module : module.substring(0, dot);
  }
}
