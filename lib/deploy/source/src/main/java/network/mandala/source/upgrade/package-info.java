/**
 * The stage that turns what is deployed into {@code Constraints} before the other stages run, and
 * keeps the deployed secrets after override has planned from the files.
 */
package network.mandala.source.upgrade;
