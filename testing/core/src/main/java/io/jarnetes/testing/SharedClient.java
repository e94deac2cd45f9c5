package io.jarnetes.testing;

import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Set;

/**
 * A view of a client that its users can't close. Operators close the client that they are given,
 * and other tests still need it. This is a subclass, because tests and Fabric8 itself cast clients.
 */
final class SharedClient extends KubernetesClientImpl {

    private static final Set<Class<?>> DERIVED =
            Set.of(HttpClient.class, HttpClient.DerivedClientBuilder.class);

    private final KubernetesClientImpl owner;

    SharedClient(KubernetesClientImpl owner, Runnable onClose) {
        super(
                (HttpClient) unclosable(owner.getHttpClient(), HttpClient.class, onClose),
                owner.getConfiguration(),
                owner::getExecutor,
                owner.getKubernetesSerialization());
        this.owner = owner;
    }

    private SharedClient(SharedClient original, KubernetesClientImpl owner) {
        super(original);
        this.owner = owner;
    }

    /** Fabric8 derives clients with this, such as those of {@code inNamespace}. */
    @Override
    protected KubernetesClientImpl copy() {
        return new SharedClient(this, owner);
    }

    @Override
    public void addToCloseable(AutoCloseable informer) {
        owner.addToCloseable(informer);
    }

    @Override
    public void removeFromCloseable(AutoCloseable informer) {
        owner.removeFromCloseable(informer);
    }

    @Override
    public void close() {
        // The cluster closes the owner.
        getHttpClient().close();
    }

    /**
     * Protects the HTTP client and those derived from it, which adapters such as OpenShift's close
     * directly. A proxy fits these interfaces in every version of Fabric8.
     */
    private static Object unclosable(Object target, Class<?> type, Runnable onClose) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        onClose.run();
                        return null;
                    }
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        // A builder's inherited methods declare a wider type than they return.
                        if (target.equals(result)) {
                            return proxy;
                        }
                        Class<?> returned = method.getReturnType();
                        return DERIVED.contains(returned)
                                ? unclosable(result, returned, onClose)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                };
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }
}
