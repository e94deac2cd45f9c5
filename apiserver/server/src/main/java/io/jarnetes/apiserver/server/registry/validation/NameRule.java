package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;

/** The rules for the names of a kind's objects. */
public enum NameRule {
    SUBDOMAIN {
        @Override
        List<String> check(String name) {
            return NameRules.dns1123Subdomain(name);
        }
    },
    LABEL {
        @Override
        List<String> check(String name) {
            return NameRules.dns1123Label(name);
        }
    },
    LABEL_1035 {
        @Override
        List<String> check(String name) {
            return NameRules.dns1035Label(name);
        }
    },
    PATH_SEGMENT {
        @Override
        List<String> check(String name) {
            return NameRules.pathSegment(name, false);
        }
    },
    /** The start of a path segment, which can be a dot or two. */
    PATH_PREFIX {
        @Override
        List<String> check(String name) {
            return NameRules.pathSegment(name, true);
        }
    },
    CONFIG_KEY {
        @Override
        List<String> check(String name) {
            return NameRules.configMapKey(name);
        }
    },
    /** A subdomain, after the object's signer if it has one: {@code example.com:signer:name}. */
    TRUST_BUNDLE {
        @Override
        List<String> check(String name) {
            return NameRules.dns1123Subdomain(name);
        }

        @Override
        public List<String> validate(Field object, String name, boolean prefix) {
            String signer = object.at("spec").at("signerName").text();
            String start = signer.isEmpty() ? "" : signer.replace('/', ':') + ":";
            if (signer.isEmpty() && name.contains(":")) {
                return List.of(
                        "ClusterTrustBundle without signer name must not have \":\" in its name");
            }
            return name.startsWith(start)
                    ? validate(name.substring(start.length()), prefix)
                    : List.of(
                            "ClusterTrustBundle for signerName %s must be named with prefix %s"
                                    .formatted(signer, start));
        }
    };

    abstract List<String> check(String name);

    /** Checks a name or generateName of this object. */
    public List<String> validate(Field object, String name, boolean prefix) {
        return validate(name, prefix);
    }

    /**
     * @param prefix whether it is a generateName, which can end with a dash
     */
    public List<String> validate(String name, boolean prefix) {
        boolean dashed =
                prefix
                        && this != PATH_SEGMENT
                        && this != PATH_PREFIX
                        && this != CONFIG_KEY
                        && name.length() > 1
                        && name.endsWith("-");
        // Upstream replaces the character before the dash too.
        return check(dashed ? name.substring(0, name.length() - 2) + "a" : name);
    }
}
