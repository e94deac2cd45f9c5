package io.jarnetes.etcd.server.mixed.cluster;

/** The implementations of etcd. */
public enum Implementation {
    GO,
    JAVA
}
