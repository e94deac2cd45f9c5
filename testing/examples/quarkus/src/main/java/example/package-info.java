/** A Quarkus application whose own client reaches the cluster of its tests. */
package example;
