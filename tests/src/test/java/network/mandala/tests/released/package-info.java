/**
 * Opens what each released commit stored. {@code tests/release/write-fixture.sh} writes the
 * fixtures, whose keys and passwords belong to no real installation.
 */
package network.mandala.tests.released;
