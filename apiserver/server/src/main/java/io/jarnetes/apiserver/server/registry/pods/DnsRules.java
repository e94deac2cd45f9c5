package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** How a pod resolves names, and what it calls itself. */
final class DnsRules {

    private static final int MAX_NAMESERVERS = 3;
    private static final int MAX_SEARCHES = 32;
    private static final int MAX_SEARCH_CHARACTERS = 2048;
    private static final int MAX_HOSTNAME_BYTES = 64;

    private DnsRules() {}

    static void dnsConfig(JsonNode spec, String at, FieldErrors errors) {
        JsonNode config = spec.path("dnsConfig");
        JsonNode servers = config.path("nameservers");
        if (Trees.text(spec, "dnsPolicy").equals("None")) {
            if (!config.isObject()) {
                errors.required(at, "must provide `dnsConfig` when `dnsPolicy` is None");
                return;
            }
            if (servers.isEmpty()) {
                errors.required(
                        at + ".nameservers",
                        "must provide at least one DNS nameserver when `dnsPolicy` is None");
                return;
            }
        }
        if (servers.size() > MAX_NAMESERVERS) {
            errors.invalid(
                    at + ".nameservers",
                    servers,
                    "must not have more than " + MAX_NAMESERVERS + " nameservers");
        }
        for (int i = 0; i < servers.size(); i++) {
            String server = servers.path(i).asString("");
            errors.invalid(at + ".nameservers[" + i + "]", server, AddressRules.ip(server));
        }
        searches(config.path("searches"), at + ".searches", errors);
        JsonNode options = config.path("options");
        for (int i = 0; i < options.size(); i++) {
            if (Trees.text(options.path(i), "name").isEmpty()) {
                errors.required(at + ".options[" + i + "]", "must not be empty");
            }
        }
    }

    private static void searches(JsonNode searches, String at, FieldErrors errors) {
        if (searches.size() > MAX_SEARCHES) {
            errors.invalid(
                    at, searches, "must not have more than " + MAX_SEARCHES + " search paths");
        }
        if (String.join(" ", Trees.texts(searches)).length() > MAX_SEARCH_CHARACTERS) {
            errors.invalid(
                    at,
                    searches,
                    "must not have more than "
                            + MAX_SEARCH_CHARACTERS
                            + " characters (including spaces) in the search list");
        }
        for (int i = 0; i < searches.size(); i++) {
            String search = searches.path(i).asString("");
            if (!search.equals(".")) {
                String bare =
                        search.endsWith(".") ? search.substring(0, search.length() - 1) : search;
                // Search domains may also contain underscores.

                errors.invalid(at + "[" + i + "]", bare, NameRules.underscoredSubdomain(bare));
            }
        }
    }

    static void hostAliases(JsonNode aliases, String path, FieldErrors errors) {
        for (int i = 0; i < aliases.size(); i++) {
            String at = path + "[" + i + "]";
            String ip = Trees.text(aliases.path(i), "ip");
            errors.invalid(at + ".ip", ip, AddressRules.ip(ip));
            JsonNode names = aliases.path(i).path("hostnames");
            for (int j = 0; j < names.size(); j++) {
                String name = names.path(j).asString("");
                errors.invalid(
                        at + ".hostnames[" + j + "]", name, NameRules.dns1123Subdomain(name));
            }
        }
    }

    static void hostnameOverride(Field spec) {
        Field name = spec.at("hostnameOverride");
        if (!name.set()) {
            return;
        }
        for (String other : List.of("setHostnameAsFQDN", "hostNetwork")) {
            if (spec.at(other).flag()) {
                name.forbidden("may not be specified when " + other + " is true");
            }
        }
        name.maxBytes(MAX_HOSTNAME_BYTES);
        name.follows(NameRules::dns1123Subdomain);
    }
}
