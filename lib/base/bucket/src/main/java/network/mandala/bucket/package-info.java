/** Encrypted objects in S3-compatible storage. */
package network.mandala.bucket;
