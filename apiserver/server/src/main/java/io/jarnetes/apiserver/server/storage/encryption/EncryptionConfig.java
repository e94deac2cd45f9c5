package io.jarnetes.apiserver.server.storage.encryption;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.server.storage.encryption.EncryptionRules.GroupResource;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code EncryptionConfiguration} of {@code apiserver.config.k8s.io/v1}: how each resource is
 * encrypted. It supports the providers secretbox, aesgcm, aescbc and identity. A resource has the
 * providers of all entries that name it; if there are none, those of its group, and then those of
 * {@code *.*}.
 */
public final class EncryptionConfig {

    /** Encrypts nothing. */
    public static final EncryptionConfig NONE = new EncryptionConfig(Map.of());

    private static final String KMS = "kms";

    private final Map<GroupResource, ProviderChain> chains;

    private EncryptionConfig(Map<GroupResource, ProviderChain> chains) {
        this.chains = Map.copyOf(chains);
    }

    /**
     * @param file its name, for errors
     * @throws IllegalArgumentException in upstream's words, which never contain a key
     */
    static EncryptionConfig parse(String file, String yaml, SecureRandom random) {
        List<EncryptionFile.Entry> entries = entries(file, yaml);
        try {
            return build(entries, random);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "error while building transformers: " + e.getMessage());
        }
    }

    /**
     * Reads values with any key of a configuration, whatever resource it is for. Providers whose
     * keys aren't in the file are left out.
     *
     * @throws IllegalArgumentException as {@link #parse}
     */
    public static ProviderChain anyKey(String file, String yaml, SecureRandom random) {
        List<PrefixedCipher> ciphers = new ArrayList<>();
        for (EncryptionFile.Entry entry : entries(file, yaml)) {
            entry.providers().stream()
                    .filter(provider -> !provider.containsKey(KMS))
                    .forEach(provider -> ciphers.addAll(ciphers(provider, random)));
        }
        ciphers.add(Ciphers.identity());
        return new ProviderChain(ciphers);
    }

    private static List<EncryptionFile.Entry> entries(String file, String yaml) {
        List<EncryptionFile.Entry> entries;
        try {
            entries = EncryptionFile.parse(yaml);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "error while parsing file: error decoding encryption provider configuration"
                            + " file \""
                            + file
                            + "\": "
                            + e.getMessage());
        }
        List<String> errors = EncryptionRules.check(entries);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(
                    "error while parsing file: " + Aggregate.text(errors));
        }
        return entries;
    }

    private static EncryptionConfig build(List<EncryptionFile.Entry> entries, SecureRandom random) {
        Map<GroupResource, List<PrefixedCipher>> ciphers = new LinkedHashMap<>();
        for (EncryptionFile.Entry entry : entries) {
            List<PrefixedCipher> providers = new ArrayList<>();
            entry.providers().forEach(provider -> providers.addAll(ciphers(provider, random)));
            for (String name : entry.resources()) {
                GroupResource resource = GroupResource.parse(name);
                refuseMasked(resource, ciphers);
                ciphers.computeIfAbsent(resource, each -> new ArrayList<>()).addAll(providers);
            }
        }
        Map<GroupResource, ProviderChain> chains = new HashMap<>();
        ciphers.forEach((resource, all) -> chains.put(resource, new ProviderChain(all)));
        return new EncryptionConfig(chains);
    }

    private static void refuseMasked(GroupResource resource, Map<GroupResource, ?> earlier) {
        for (GroupResource wide :
                List.of(new GroupResource(resource.group(), "*"), GroupResource.ALL)) {
            if (earlier.containsKey(wide)) {
                throw new IllegalArgumentException(
                        "resource \"" + resource + "\" is masked by earlier rule \"" + wide + "\"");
            }
        }
    }

    /** The transformer for the objects of a resource. */
    Transformer transformer(String group, String resource) {
        for (GroupResource rule :
                List.of(
                        new GroupResource(group, resource),
                        new GroupResource(group, "*"),
                        GroupResource.ALL)) {
            ProviderChain chain = chains.get(rule);
            if (chain != null) {
                return chain;
            }
        }
        return ProviderChain.IDENTITY;
    }

    private static List<PrefixedCipher> ciphers(
            Map<String, List<EncryptionFile.Key>> provider, SecureRandom random) {
        String kind = provider.keySet().iterator().next();
        if (kind.equals("identity")) {
            return List.of(Ciphers.identity());
        }
        if (kind.equals(KMS)) {
            throw new IllegalArgumentException(
                    "the encryption provider kms is not supported yet: use secretbox, aesgcm or"
                            + " aescbc");
        }
        return provider.getOrDefault(kind, List.of()).stream()
                .map(key -> Ciphers.of(kind, key.name(), secret(key), random))
                .toList();
    }

    private static byte[] secret(EncryptionFile.Key key) {
        byte[] secret = EncryptionRules.decode(key.secret());
        if (secret == null) {
            throw new IllegalStateException("a validated secret is not base64");
        }
        return secret;
    }
}
