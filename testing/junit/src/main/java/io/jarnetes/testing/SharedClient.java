package io.jarnetes.testing;

import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A view of a client that its users can't close. Operators close the client that they are given,
 * and other tests still need it. This is a subclass, because tests and Fabric8 itself cast clients.
 */
final class SharedClient extends KubernetesClientImpl {

    private final KubernetesClientImpl owner;
    private final Set<AutoCloseable> informers;
    private final AtomicBoolean stopsInformers;

    SharedClient(KubernetesClientImpl owner) {
        super(
                (HttpClient) unclosable(owner.getHttpClient(), HttpClient.class),
                owner.getConfiguration(),
                owner::getExecutor,
                owner.getKubernetesSerialization());
        this.owner = owner;
        this.informers = ConcurrentHashMap.newKeySet();
        this.stopsInformers = new AtomicBoolean();
    }

    private SharedClient(SharedClient original, KubernetesClientImpl owner) {
        super(original);
        this.owner = owner;
        this.informers = original.informers;
        this.stopsInformers = original.stopsInformers;
    }

    /** For a client with only one user, who may close it to stop a controller. */
    void stopInformersOnClose(boolean wanted) {
        stopsInformers.set(wanted);
    }

    /** The client that has the connections, threads and informers, and can be closed. */
    KubernetesClientImpl owner() {
        return owner;
    }

    /** Fabric8 derives clients with this, such as those of {@code inNamespace}. */
    @Override
    protected KubernetesClientImpl copy() {
        return new SharedClient(this, owner);
    }

    @Override
    public void addToCloseable(AutoCloseable informer) {
        owner.addToCloseable(informer);
        informers.add(informer);
    }

    @Override
    public void removeFromCloseable(AutoCloseable informer) {
        owner.removeFromCloseable(informer);
        informers.remove(informer);
    }

    @Override
    public void close() {
        // The cluster closes the owner.
        if (stopsInformers.get()) {
            for (AutoCloseable informer : informers) {
                try {
                    informer.close();
                } catch (Exception e) {
                    throw new JarnetesException("an informer can't be stopped: " + e, e);
                }
            }
        }
    }

    /**
     * Protects the HTTP client and those derived from it, which adapters such as OpenShift's close
     * directly. A proxy fits these interfaces in every version of Fabric8.
     */
    private static Object unclosable(Object target, Class<?> type) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        return null;
                    }
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        Class<?> returned = method.getReturnType();
                        boolean derived =
                                returned == HttpClient.class
                                        || returned == HttpClient.DerivedClientBuilder.class;
                        return derived ? unclosable(result, returned) : result;
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                };
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }
}
