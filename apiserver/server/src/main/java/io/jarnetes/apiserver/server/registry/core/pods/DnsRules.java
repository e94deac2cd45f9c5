package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;

/** How a pod resolves names, and what it calls itself. */
final class DnsRules {

    private static final int MAX_NAMESERVERS = 3;
    private static final int MAX_SEARCHES = 32;
    private static final int MAX_SEARCH_CHARACTERS = 2048;
    private static final int MAX_HOSTNAME_BYTES = 64;

    private DnsRules() {}

    static void dnsConfig(Field spec) {
        Field config = spec.at("dnsConfig");
        Field servers = config.at("nameservers");
        if (spec.at("dnsPolicy").text().equals("None") && servers.empty()) {
            if (config.set()) {
                servers.required(
                        "must provide at least one DNS nameserver when `dnsPolicy` is None");
            } else {
                config.required("must provide `dnsConfig` when `dnsPolicy` is None");
            }
            return;
        }
        if (servers.size() > MAX_NAMESERVERS) {
            servers.invalid("must not have more than " + MAX_NAMESERVERS + " nameservers");
        }
        servers.items().forEach(server -> server.follows(AddressRules::ip));
        config.at("searches").whenSet(DnsRules::searches);
        for (Field option : config.at("options").items()) {
            if (option.at("name").empty()) {
                option.required("must not be empty");
            }
        }
    }

    private static void searches(Field searches) {
        if (searches.size() > MAX_SEARCHES) {
            searches.invalid("must not have more than " + MAX_SEARCHES + " search paths");
        }
        if (String.join(" ", searches.texts()).length() > MAX_SEARCH_CHARACTERS) {
            searches.invalid(
                    "must not have more than %s characters (including spaces) in the search list"
                            .formatted(MAX_SEARCH_CHARACTERS));
        }
        for (Field search : searches.items()) {
            String name = search.text();
            if (!name.equals(".")) {
                String bare = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
                // Search domains may also contain underscores.
                search.invalid(bare, NameRules.underscoredSubdomain(bare));
            }
        }
    }

    static void hostAlias(Field alias) {
        alias.at("ip").follows(AddressRules::ip);
        alias.at("hostnames").items().forEach(name -> name.follows(NameRules::dns1123Subdomain));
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
