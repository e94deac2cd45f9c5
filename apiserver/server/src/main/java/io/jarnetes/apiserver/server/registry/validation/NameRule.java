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
    };

    abstract List<String> check(String name);

    /**
     * @param prefix whether it is a generateName, which can end with a dash
     */
    public List<String> validate(String name, boolean prefix) {
        boolean dashed = prefix && this != PATH_SEGMENT && name.length() > 1 && name.endsWith("-");
        // Upstream replaces the character before the dash too.
        return check(dashed ? name.substring(0, name.length() - 2) + "a" : name);
    }
}
