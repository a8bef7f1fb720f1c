package network.mandala.identity.fedai;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import fr.acinq.secp256k1.Secp256k1;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/**
 * A private key beside its public one, as libsecp256k1 signs with them. The library's binding for
 * Java computes the public key again for each signature, which takes as long as the signature.
 */
final class SchnorrKeypair {
  private static final int KEYPAIR_BYTES = 96;
  private static final int SIGNATURE_BYTES = 64;

  /** BIP-340 allows any; with none, one key signs one message always alike. */
  private static final byte[] NO_RANDOMNESS = new byte[32];

  private final MemorySegment keypair = Arena.ofAuto().allocate(KEYPAIR_BYTES, Long.BYTES);

  /** The functions of the library that its binding has loaded. */
  private static final class Library {
    private static final int CONTEXT_NONE = 1;
    private static final MethodHandle CREATE;
    private static final MethodHandle SIGN;
    private static final MemorySegment CONTEXT;

    static {
      // Loads it.
      Secp256k1.Companion.get();
      CREATE =
          function(
              "secp256k1_keypair_create",
              FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS));
      SIGN =
          function(
              "secp256k1_schnorrsig_sign32",
              FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS));
      try {
        CONTEXT =
            (MemorySegment)
                function("secp256k1_context_create", FunctionDescriptor.of(ADDRESS, JAVA_INT))
                    .invokeExact(CONTEXT_NONE);
      } catch (Throwable e) {
        throw new ExceptionInInitializerError(e);
      }
    }

    /** May read arrays of the heap in place: none takes longer than some microseconds. */
    private static MethodHandle function(String name, FunctionDescriptor type) {
      return Linker.nativeLinker()
          .downcallHandle(
              SymbolLookup.loaderLookup().findOrThrow(name), type, Linker.Option.critical(true));
    }
  }

  /** A function of the library: 1 is success. */
  private interface Call {
    int run() throws Throwable;
  }

  /**
   * @param scalar a private key, 32 bytes
   */
  SchnorrKeypair(byte[] scalar) {
    require(
        () ->
            (int)
                Library.CREATE.invokeExact(
                    Library.CONTEXT, keypair, MemorySegment.ofArray(scalar)));
  }

  /** Signs 32 bytes (BIP-340); 64 bytes. */
  byte[] sign(byte[] digest) {
    var signature = new byte[SIGNATURE_BYTES];
    require(
        () ->
            (int)
                Library.SIGN.invokeExact(
                    Library.CONTEXT,
                    MemorySegment.ofArray(signature),
                    MemorySegment.ofArray(digest),
                    keypair,
                    MemorySegment.ofArray(NO_RANDOMNESS)));
    return signature;
  }

  private static void require(Call call) {
    int success;
    try {
      success = call.run();
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      // A method handle declares all; a function in C throws nothing.
      throw new IllegalStateException("libsecp256k1 cannot be called", e);
    }
    if (success != 1) {
      throw new IllegalStateException("libsecp256k1 refused a key that is valid");
    }
  }
}
