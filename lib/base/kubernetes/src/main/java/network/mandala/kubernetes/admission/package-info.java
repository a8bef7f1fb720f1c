/** What clients of the API server hear from admission: rejections and warnings. */
package network.mandala.kubernetes.admission;
