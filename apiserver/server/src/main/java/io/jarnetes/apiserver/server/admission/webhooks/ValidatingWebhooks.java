package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Catalog;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.reviews.HookException;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.apiserver.server.trace.WaitTime;
import io.jarnetes.apiserver.server.webhook.LargeAnswers;
import io.jarnetes.base.log.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Webhooks that only allow or refuse: all that match are called at the same time. */
final class ValidatingWebhooks implements AdmissionPlugin {

    private static final String FAILED_OPEN = "failed-open.validating.webhook.admission.k8s.io/";

    private final Catalog<Webhook> configurations;
    private final Selected selected;
    private final WebhookCall call;
    private final Log log;

    ValidatingWebhooks(
            Catalog<Webhook> configurations, Selected selected, WebhookCall call, Log log) {
        this.configurations = configurations;
        this.selected = selected;
        this.call = call;
        this.log = log;
    }

    private record Match(Webhook webhook, VersionedRequest request, int index) {}

    @Override
    public String name() {
        return "ValidatingAdmissionWebhook";
    }

    @Override
    public boolean handles(Operation operation) {
        return true;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        List<Match> matches = new ArrayList<>();
        for (Webhook webhook : Webhooks.current(configurations, attributes)) {
            selected.by(webhook, attributes)
                    .ifPresent(request -> matches.add(new Match(webhook, request, matches.size())));
        }
        if (matches.size() == 1) {
            ask(matches.getFirst());
        } else if (!matches.isEmpty()) {
            askAll(matches);
        }
    }

    private void ask(Match match) {
        try {
            call.ask(match.webhook, match.request, false);
        } catch (HookException e) {
            if (!match.webhook.failsOpen()) {
                log.warn("Failed calling webhook, failing closed", "err", e.getMessage());
                throw ApiException.internalError(String.valueOf(e.getMessage()));
            }
            log.warn("Failed calling webhook, failing open", "err", e.getMessage());
            RequestListener.current()
                    .failedOpen(match.webhook.name(), String.valueOf(e.getMessage()));
            match.request
                    .attributes()
                    .annotations()
                    .accept(FAILED_OPEN + "round_0_index_" + match.index, match.webhook.name());
        }
    }

    /**
     * Calls all webhooks. The first refusal in the order of the webhooks counts, not the first to
     * arrive.
     */
    private void askAll(List<Match> matches) {
        long start = System.nanoTime();
        List<Thread> threads = new ArrayList<>();
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        for (Match match : matches) {
            CompletableFuture<Void> answer = new CompletableFuture<>();
            answers.add(answer);
            Runnable task =
                    () -> {
                        try {
                            ask(match);
                            answer.complete(null);
                        } catch (RuntimeException | Error e) {
                            answer.completeExceptionally(e);
                        }
                    };
            threads.add(
                    Thread.ofVirtual()
                            .name("webhook-" + match.webhook.name())
                            .start(
                                    RequestListener.current()
                                            .inherited(LargeAnswers.inherited(task))));
        }
        try {
            for (CompletableFuture<Void> answer : answers) {
                answer.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException refusal
                    ? refusal
                    : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            // The request has timed out.
            Thread.currentThread().interrupt();
            throw ApiException.timeout("request did not complete within requested timeout", 0);
        } finally {
            WaitTime.waitedSince(start);
            threads.forEach(Thread::interrupt);
        }
    }
}
