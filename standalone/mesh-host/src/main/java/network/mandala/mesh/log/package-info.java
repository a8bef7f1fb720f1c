/** What a mesh prints, and the log files that it keeps. */
package network.mandala.mesh.log;
