package io.jarnetes.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives the tests of a class a Kubernetes cluster. Tests and their life-cycle methods can have
 * these parameters:
 *
 * <ul>
 *   <li>{@link io.fabric8.kubernetes.client.KubernetesClient}, as administrator;
 *   <li>{@link JarnetesCluster}, for everything else;
 *   <li>{@link TestNamespace} String;
 *   <li>{@link java.nio.file.Path} without an annotation: the administrator's kubeconfig;
 *   <li>{@link EtcdAccess}.
 * </ul>
 *
 * <p>Closing a parameter does nothing, unless the cluster is {@link #exclusive}. A parameter that
 * another extension provides, such as an argument of a parameterized test, is left to that
 * extension.
 *
 * <p>The cluster starts before the class. All classes of a run with equal settings share it, even
 * if they run in parallel, unless they are {@link #exclusive}.
 *
 * <p>While the class runs, Fabric8's default configuration leads to its cluster, also in static
 * fields and other extensions. Before and afterwards, or if the start fails, it leads to an error.
 * The system property {@code jarnetes.defaultClient=false} leaves it alone.
 *
 * <p>The official Java client and child processes can't be redirected, so give them the {@code
 * Path}. If that client would find a real cluster, the class fails. Have your build set the
 * variable {@code KUBECONFIG} to an existing file with only the line {@code kind: Config}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith({JarnetesExtension.class, FailureReporter.class})
public @interface JarnetesTest {

    /** The number of etcd's members. */
    int members() default ClusterSettings.MEMBERS;

    /** The number of simulated nodes. */
    int nodes() default ClusterSettings.NODES;

    /**
     * Whether only etcd and the API server run, as in envtest. Nothing then overwrites a status,
     * collects garbage or empties a deleted namespace, and Pods need no ServiceAccount.
     */
    boolean apiOnly() default false;

    /**
     * Whether the simulated nodes check Pods as a kubelet does. A Pod then waits for a missing
     * ConfigMap, a Job that runs {@code exit 1} fails, crashes back off, and autoscalers get
     * metrics. If false, Pods become ready whatever they refer to or run.
     */
    boolean checkPods() default true;

    /**
     * YAML or JSON files, or folders of them, on the class path or on disk, with Kubernetes objects
     * that must exist before the tests, such as CustomResourceDefinitions.
     */
    String[] load() default {};

    /** Additional flags of {@code jarnetes up}, such as {@code --kube-apiserver-arg=v=4}. */
    String[] flags() default {};

    /**
     * Whether this class has a cluster of its own. It needs one if it resets the cluster while
     * other classes run.
     */
    boolean exclusive() default false;

    /**
     * Whether the cluster keeps running after the first failed test, until somebody stops it. The
     * system property {@code jarnetes.keep=true} enables this for all classes.
     */
    boolean keepAfterFailure() default false;
}
