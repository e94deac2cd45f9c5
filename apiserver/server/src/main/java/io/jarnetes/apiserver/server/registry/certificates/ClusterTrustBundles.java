package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.pem.Pem;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** ClusterTrustBundles: sets of CA certificates. */
public final class ClusterTrustBundles implements Strategy {

    public static final Declaration KIND =
            Declaration.of("certificates.k8s.io", "clustertrustbundles")
                    .names(NameRule.TRUST_BUNDLE)
                    .prefixInUpdates()
                    .conditionalUpdate()
                    .selectors(FieldLabels.of("spec.signerName"))
                    .strategy(_ -> new ClusterTrustBundles());

    private static final int MAX_BUNDLE_BYTES = 1024 * 1024;
    private static final String OMITTED = "<value omitted>";

    private ClusterTrustBundles() {}

    @Override
    public void validate(Field bundle) {
        signer(bundle.at("spec").at("signerName"));
        anchors(bundle.at("spec").at("trustBundle"));
    }

    @Override
    public void validateUpdate(Field bundle, ObjectNode old) {
        bundle.at("metadata")
                .at("name")
                .follows(name -> NameRule.TRUST_BUNDLE.validate(bundle, name, false));
        MetaValidation.validateAgain(bundle);
        Field spec = bundle.at("spec");
        signer(spec.at("signerName"));
        if (!spec.at("trustBundle").text().equals(Trees.text(old, "spec", "trustBundle"))) {
            anchors(spec.at("trustBundle"));
        }
        spec.at("signerName").unchanged(old.at("/spec/signerName"));
    }

    private static void signer(Field name) {
        if (!name.empty()) {
            SignerNames.validate(name);
        }
    }

    private static void anchors(Field pem) {
        if (pem.bytes() > MAX_BUNDLE_BYTES) {
            pem.tooLong(MAX_BUNDLE_BYTES);
            return;
        }
        List<Pem.Block> blocks = Pem.blocks(pem.text());
        List<String> errors = new ArrayList<>();
        Map<ByteBuffer, List<String>> places = new LinkedHashMap<>();
        for (int i = 0; i < blocks.size(); i++) {
            String defect = defect(blocks.get(i));
            if (!defect.isEmpty()) {
                errors.add("entry " + i + " " + defect);
            }
            places.computeIfAbsent(ByteBuffer.wrap(blocks.get(i).der()), _ -> new ArrayList<>())
                    .add(Integer.toString(i));
        }
        if (blocks.isEmpty()) {
            errors.add("at least one trust anchor must be provided");
        } else if (errors.isEmpty()) {
            places.values().stream()
                    .filter(indices -> indices.size() > 1)
                    .map(indices ->
                            "duplicate trust anchor (indices [" + String.join(" ", indices) + "])")
                    .forEach(errors::add);
        }
        pem.invalid(OMITTED, errors);
    }

    /** Empty for a CA's certificate. */
    private static String defect(Pem.Block block) {
        if (!block.isCertificate()) {
            return "has bad block type: " + block.label();
        }
        if (!block.headers().isEmpty()) {
            return "has PEM block headers";
        }
        return block.certificate()
                .map(each -> each.getBasicConstraints() < 0 ? "does not have the CA bit set" : "")
                .orElse("does not parse as X.509");
    }
}
