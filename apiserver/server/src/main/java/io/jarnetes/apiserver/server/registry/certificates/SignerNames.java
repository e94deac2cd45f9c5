package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.function.Function;

/**
 * The names of signers, such as {@code example.com/signer-name}. Permissions to approve and sign
 * are given for these names, or for their domain and a star.
 */
public final class SignerNames {

    private static final int MAX_DOMAIN_BYTES = 253;
    private static final int MAX_BYTES = 571;

    private SignerNames() {}

    /** Requires a well-formed name. */
    public static void validate(Field name) {
        if (name.empty()) {
            name.required("");
            return;
        }
        String[] parts = name.text().split("/", -1);
        if (parts.length != 2) {
            name.invalid(
                    "must be a fully qualified domain and path of the form 'example.com/signer-name'");
            return;
        }
        String domain = parts[0];
        if (domain.length() > MAX_DOMAIN_BYTES) {
            name.maxBytes(MAX_DOMAIN_BYTES);
        }
        name.invalid(domain, firstBadLabel(domain, NameRules::dns1123Label));
        if (!domain.contains(".")) {
            name.invalid(domain, "should be a domain with at least two segments separated by dots");
        }
        name.invalid(parts[1], firstBadLabel(parts[1], NameRules::dns1123Subdomain));
        name.maxBytes(MAX_BYTES);
    }

    private static List<String> firstBadLabel(String text, Function<String, List<String>> rule) {
        for (String label : text.split("\\.", -1)) {
            List<String> complaints = rule.apply(label);
            if (!complaints.isEmpty()) {
                return complaints.stream()
                        .map(each -> "validating label " + GoQuote.of(label) + ": " + each)
                        .toList();
            }
        }
        return List.of();
    }
}
