package io.jarnetes.tests.etcd.mixed.cluster;

/** The implementations of etcd. */
public enum Implementation {
    GO,
    JAVA
}
