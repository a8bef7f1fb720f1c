package network.mandala.network.buyer;

/** How a buyer's own jobs at one provider ended. */
public record Experience(int completed, int failed) {
  public static final Experience NONE = new Experience(0, 0);
}
