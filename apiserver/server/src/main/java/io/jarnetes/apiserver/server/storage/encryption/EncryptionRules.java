package io.jarnetes.apiserver.server.storage.encryption;

import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Upstream's validation of an {@code EncryptionConfiguration}, with exactly its messages. None of
 * them contains a secret.
 */
final class EncryptionRules {

    private static final List<Integer> AES_KEY_BYTES = List.of(16, 24, 32);
    private static final List<Integer> SECRETBOX_KEY_BYTES = List.of(32);
    private static final Set<String> NOT_SERVED =
            Set.of("apiserveripinfo", "serviceipallocations", "servicenodeportallocations");

    /** In the order in which upstream prints them. */
    private static final List<String> PROVIDERS =
            List.of("AESGCM", "AESCBC", "Secretbox", "Identity", "KMS");

    private final List<String> errors = new ArrayList<>();

    private EncryptionRules() {}

    /** The errors in the list {@code resources}; empty if there are none. */
    static List<String> check(List<EncryptionFile.Entry> entries) {
        EncryptionRules rules = new EncryptionRules();
        if (entries.isEmpty()) {
            rules.required("resources", "at least one resources is required");
        }
        for (int i = 0; i < entries.size(); i++) {
            rules.entry("resources[" + i + "]", entries.get(i));
        }
        return rules.errors;
    }

    private void entry(String path, EncryptionFile.Entry entry) {
        String resources = path + ".resources";
        String providers = path + ".providers";
        if (entry.resources().isEmpty()) {
            required(resources, "at least one " + resources + " is required");
        }
        overlap(resources, entry.resources());
        for (int i = 0; i < entry.resources().size(); i++) {
            String name = entry.resources().get(i);
            String complaint = complaint(name);
            if (!complaint.isEmpty()) {
                invalid(resources + "[" + i + "]", GoQuote.of(name), complaint);
            }
        }
        if (entry.providers().isEmpty()) {
            required(providers, "at least one " + providers + " is required");
        }
        for (int i = 0; i < entry.providers().size(); i++) {
            provider(providers + "[" + i + "]", entry.providers().get(i));
        }
    }

    private void overlap(String path, List<String> names) {
        List<GroupResource> all = names.stream().map(GroupResource::parse).toList();
        String found = "[" + String.join(",", names.stream().map(GoQuote::of).toList()) + "]";
        if (new HashSet<>(all).size() < all.size()) {
            invalid(path, found, "the same resource cannot be specified multiple times");
        }
        if (overlaps(all)) {
            invalid(
                    path,
                    found,
                    "using overlapping resources such as 'secrets' and '*.' in the same resource"
                            + " list is not allowed as they will be masked");
        }
    }

    private static boolean overlaps(List<GroupResource> all) {
        for (int i = 0; i < all.size(); i++) {
            for (int j = 0; j < all.size(); j++) {
                GroupResource one = all.get(i);
                GroupResource other = all.get(j);
                boolean sameGroup = one.group().equals(other.group());
                boolean wide = one.resource().equals("*") || other.resource().equals("*");
                if (i != j
                        && !one.equals(other)
                        && (one.equals(GroupResource.ALL) || (sameGroup && wide))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static String complaint(String name) {
        GroupResource parsed = GroupResource.parse(name);
        if (name.chars().anyMatch(Character::isUpperCase)) {
            return "resource name should not contain capital letters";
        }
        if (name.equals("*")) {
            return "use '*.' to encrypt all the resources from core API group or *.* to encrypt all"
                    + " resources";
        }
        if (NOT_SERVED.contains(name)) {
            return "resources which do not have REST API/s cannot be encrypted";
        }
        if (parsed.group().equals("events.k8s.io")) {
            return "'*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use"
                    + " 'events' instead in the config file";
        }
        if (parsed.group().equals("extensions")) {
            return "'extensions' group has been removed and cannot be used for encryption";
        }
        return parsed.group().equals("*") && !parsed.resource().equals("*")
                ? "encrypting the same resource across groups is not supported"
                : "";
    }

    private void provider(String path, Map<String, List<EncryptionFile.Key>> provider) {
        if (provider.size() != 1) {
            invalid(
                    path,
                    shown(provider),
                    provider.isEmpty()
                            ? "provider does not contain any of the expected providers: KMS,"
                                    + " AESGCM, AESCBC, Secretbox, Identity"
                            : "more than one provider specified in a single element, should split"
                                    + " into different list elements");
            return;
        }
        String kind = provider.keySet().iterator().next();
        List<EncryptionFile.Key> keys = provider.getOrDefault(kind, List.of());
        switch (kind) {
            case "aesgcm", "aescbc" -> keys(path + "." + kind, keys, AES_KEY_BYTES);
            case "secretbox" -> keys(path + "." + kind, keys, SECRETBOX_KEY_BYTES);
            default -> {}
        }
    }

    /** The kinds of providers, for messages; their keys aren't shown. */
    private static String shown(Map<String, List<EncryptionFile.Key>> provider) {
        return PROVIDERS.stream()
                .map(name ->
                        GoQuote.of(name)
                                + (provider.containsKey(name.toLowerCase(Locale.ROOT))
                                        ? ":{}"
                                        : ":null"))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private void keys(String path, List<EncryptionFile.Key> keys, List<Integer> lengths) {
        if (keys.isEmpty()) {
            required(path + ".keys", "at least one keys is required");
        }
        for (int i = 0; i < keys.size(); i++) {
            key(path + ".keys[" + i + "]", keys.get(i), lengths);
        }
    }

    private void key(String path, EncryptionFile.Key key, List<Integer> lengths) {
        if (key.name().isEmpty()) {
            required(path + ".name", "name is a mandatory field for a key");
        }
        if (key.secret().isEmpty()) {
            required(path + ".secret", "secret is a mandatory field for a key");
            return;
        }
        byte[] secret = decode(key.secret());
        if (secret == null) {
            invalid(path + ".secret", "\"REDACTED\"", "secrets must be base64 encoded");
        } else {
            if (!lengths.contains(secret.length)) {
                invalid(
                        path + ".secret",
                        "\"REDACTED\"",
                        "secret is not of the expected length, got %d, expected one of %s"
                                .formatted(secret.length, lengths.toString().replace(",", "")));
            }
            Arrays.fill(secret, (byte) 0);
        }
    }

    /** Null for invalid base64. Line breaks are ignored, as by Go's decoder. */
    static byte @Nullable [] decode(String base64) {
        try {
            String text = base64.replace("\n", "").replace("\r", "");
            return text.length() % 4 == 0 ? Base64.getDecoder().decode(text) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private void required(String path, String detail) {
        errors.add(path + ": Required value: " + detail);
    }

    private void invalid(String path, String value, String detail) {
        errors.add(path + ": Invalid value: " + value + ": " + detail);
    }

    /** A resource and its group, as the configuration writes them: {@code deployments.apps}. */
    record GroupResource(String group, String resource) {

        static final GroupResource ALL = new GroupResource("*", "*");

        static GroupResource parse(String text) {
            int dot = text.indexOf('.');
            return dot < 0
                    ? new GroupResource("", text)
                    : new GroupResource(text.substring(dot + 1), text.substring(0, dot));
        }

        @Override
        public String toString() {
            return group.isEmpty() && !resource.equals("*") ? resource : resource + "." + group;
        }
    }
}
