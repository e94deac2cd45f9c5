package io.jarnetes.etcd.server.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Parses {@code --initial-cluster}: {@code NAME=URL} for each member, separated by commas. */
public final class InitialClusterFlag {
    private InitialClusterFlag() {}

    /**
     * The URLs of each name, in the order of the text.
     *
     * @throws BootException if one isn't a valid URL of a member
     */
    public static Map<String, List<String>> parse(String text) {
        Map<String, List<String>> members = new LinkedHashMap<>();
        for (String pair : text.split(",", -1)) {
            int equals = pair.indexOf('=');
            String member = equals < 0 ? pair : pair.substring(0, equals);
            if (!pair.isEmpty()) {
                members.computeIfAbsent(member.strip(), n -> new ArrayList<>())
                        .add(url(equals < 0 ? "" : pair.substring(equals + 1)));
            }
        }
        return members;
    }

    /** The flag's value for these members, sorted. */
    public static String text(Map<String, List<String>> members) {
        return members.entrySet().stream()
                .flatMap(e -> e.getValue().stream().map(url -> e.getKey() + "=" + url))
                .sorted()
                .collect(Collectors.joining(","));
    }

    private static String url(String word) {
        try {
            return UrlFlag.url(word).toString();
        } catch (IllegalArgumentException e) {
            throw new BootException("error setting up initial cluster: " + e.getMessage(), e);
        }
    }
}
