package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Catalog;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.reviews.HookException;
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

    private record Question(Webhook webhook, VersionedRequest request, int index) {}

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
        List<Question> questions = new ArrayList<>();
        for (Webhook webhook : Webhooks.current(configurations, attributes)) {
            selected.by(webhook, attributes)
                    .ifPresent(request ->
                            questions.add(new Question(webhook, request, questions.size())));
        }
        if (questions.size() == 1) {
            ask(questions.getFirst());
        } else if (!questions.isEmpty()) {
            askAll(questions);
        }
    }

    private void ask(Question question) {
        try {
            call.ask(question.webhook, question.request, false);
        } catch (HookException e) {
            if (!question.webhook.failsOpen()) {
                log.warn("Failed calling webhook, failing closed", "err", e.getMessage());
                throw ApiException.internalError(String.valueOf(e.getMessage()));
            }
            log.warn("Failed calling webhook, failing open", "err", e.getMessage());
            question.request
                    .attributes()
                    .annotations()
                    .accept(
                            FAILED_OPEN + "round_0_index_" + question.index,
                            question.webhook.name());
        }
    }

    /**
     * Calls all webhooks. The first refusal in the order of the webhooks counts, not the first to
     * arrive.
     */
    private void askAll(List<Question> questions) {
        List<Thread> threads = new ArrayList<>();
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        for (Question question : questions) {
            CompletableFuture<Void> answer = new CompletableFuture<>();
            answers.add(answer);
            threads.add(
                    Thread.ofVirtual()
                            .name("webhook-" + question.webhook.name())
                            .start(() -> {
                                try {
                                    ask(question);
                                    answer.complete(null);
                                } catch (RuntimeException | Error e) {
                                    answer.completeExceptionally(e);
                                }
                            }));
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
            threads.forEach(Thread::interrupt);
        }
    }
}
