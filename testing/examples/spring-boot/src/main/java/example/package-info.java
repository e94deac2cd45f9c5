/** A Spring Boot application whose own client reaches the cluster of its test. */
package example;
