package io.jarnetes.apiserver.server.http;

import io.netty.handler.codec.http.HttpRequest;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/** Runs a limited number of tasks at a time and refuses more. */
final class BoundedExecutor implements RequestExecutor {

    private final RequestExecutor executor;
    private final Semaphore free;

    BoundedExecutor(RequestExecutor executor, int limit) {
        this.executor = executor;
        this.free = new Semaphore(limit);
    }

    /**
     * @throws RejectedExecutionException when too many are running
     */
    @Override
    public void execute(HttpRequest request, Runnable task) {
        if (!free.tryAcquire()) {
            throw new RejectedExecutionException("too many concurrent requests on one connection");
        }
        executor.execute(
                request,
                () -> {
                    try {
                        task.run();
                    } finally {
                        free.release();
                    }
                });
    }
}
