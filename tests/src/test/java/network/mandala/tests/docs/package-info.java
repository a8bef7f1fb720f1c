/** Checks the links, commands and examples of all Markdown files against the product. */
package network.mandala.tests.docs;
