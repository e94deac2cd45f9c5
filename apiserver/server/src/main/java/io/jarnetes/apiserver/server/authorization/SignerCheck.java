package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.registry.WriteGuard;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Only a user who may sign for its signer can change the status of a PodCertificateRequest. */
public record SignerCheck(Authorizer authorizer) implements WriteGuard {

    @Override
    public void afterValidation(Write write) {
        UserInfo user = write.context().user();
        String signer = Trees.text(write.object(), "spec", "signerName");
        ObjectNode old = write.old();
        if (old != null
                && !Semantic.equalIn("status", write.object(), old)
                && !allows(user, "sign", signer)) {
            FieldErrors errors = new FieldErrors();
            errors.forbidden(
                    "spec.signerName",
                    "User %s is not permitted to \"sign\" for signer %s"
                            .formatted(GoQuote.of(user.name()), GoQuote.of(signer)));
            write.refuse("PodCertificateRequest", errors);
        }
    }

    /** Whether the user has the permission for this signer, or for all signers of its domain. */
    public boolean allows(UserInfo user, String verb, String signer) {
        return Stream.of(signer, signer.split("/", 2)[0] + "/*")
                .map(name ->
                        Attributes.resource(
                                user, verb, "certificates.k8s.io", "*", "signers", "", "", name))
                .anyMatch(asked -> authorizer.authorize(asked).allowed());
    }
}
