package io.jarnetes.apiserver.server.authentication.tokens;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.AuthenticationRequest;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.kubemodel.Trees;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code authentication.k8s.io}: SelfSubjectReview and TokenReview, which are answered and not
 * stored.
 */
public final class ReviewStores {

    private static final String GROUP = "authentication.k8s.io";

    private ReviewStores() {}

    /**
     * @param tokens authenticates the tokens under review
     * @param audiences {@code --api-audiences}
     */
    public static void register(
            Registry registry,
            TokenAuthenticator tokens,
            List<String> audiences,
            Clock clock,
            UnaryOperator<Store> noted) {
        GroupResource self = new GroupResource(GROUP, "selfsubjectreviews");
        registry.register(self, "", new SelfSubjectReviews(self, clock));
        GroupResource review = new GroupResource(GROUP, "tokenreviews");
        registry.register(review, "", noted.apply(new TokenReviews(review, tokens, audiences)));
    }

    private record SelfSubjectReviews(GroupResource resource, Clock clock) implements Store {

        @Override
        public ObjectNode create(
                RequestContext context, String name, ObjectNode review, AdmissionHook admission) {
            admission.mutate(review, null);
            admission.validate(review, null);
            review.putObject("metadata")
                    .put(
                            "creationTimestamp",
                            clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
            review.putObject("status").set("userInfo", context.user().toTree());
            return review;
        }
    }

    private record TokenReviews(GroupResource resource, TokenAuthenticator tokens, List<String> own)
            implements Store {
        @Override
        public ObjectNode create(
                RequestContext context, String name, ObjectNode review, AdmissionHook admission) {
            admission.mutate(review, null);
            String token = Trees.text(review, "spec", "token");
            if (token.isEmpty()) {
                throw ApiException.badRequest(
                        "token is required for TokenReview in authentication");
            }
            admission.validate(review, null);
            List<String> asked = Trees.texts(review, "spec", "audiences");
            ObjectNode status = Trees.child(review, "status").without("authenticated");
            try {
                Optional<Authentication> found =
                        tokens.authenticate(
                                AuthenticationRequest.bearerToken("Bearer " + token),
                                asked.isEmpty() ? own : asked);
                if (found.isPresent()) {
                    status.put("authenticated", true);
                    status.set("user", found.get().user().authenticated().toTree());
                    found.get().audiences().forEach(status.putArray("audiences")::add);
                } else {
                    status.put("error", AuthenticationException.badToken(null).getMessage());
                }
            } catch (AuthenticationException e) {
                status.put("error", AuthenticationException.badToken(e).getMessage());
            }
            return review;
        }
    }
}
