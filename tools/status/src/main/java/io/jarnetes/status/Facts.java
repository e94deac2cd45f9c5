package io.jarnetes.status;

import java.nio.file.Path;

/**
 * All that a diagnosis can know about a cluster. Each method of the three parts is a question,
 * whose arguments and answer are plain values. They are methods and not fields, because many facts
 * are expensive, and matter only after others.
 */
public record Facts(Path dir, ClusterFacts cluster, EtcdFacts etcd, ApiFacts api) {}
