package io.jarnetes.apiserver.server.http;

import io.netty.handler.codec.http.HttpRequest;

/** Gives each request a thread. */
@FunctionalInterface
interface RequestExecutor {

    /**
     * @param work serves the request
     * @throws java.util.concurrent.RejectedExecutionException if it won't be served
     */
    void execute(HttpRequest request, Runnable work);
}
