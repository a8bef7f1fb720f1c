package network.mandala.plan;

/**
 * Files that a web server shows, once they are built.
 *
 * @param directory relative to the folder of the program; empty: all of it
 * @param singlePage whether unknown addresses show index.html
 * @param from the file that says so
 */
public record Site(String directory, boolean singlePage, String from) {}
