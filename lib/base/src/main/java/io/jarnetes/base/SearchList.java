package io.jarnetes.base;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The domains that complete a short name in DNS (resolv.conf(5)). The JDK applies them only to
 * addresses.
 *
 * @param dots a name with at least so many is first tried as it is
 */
record SearchList(List<String> domains, int dots) {
    static final SearchList NONE = new SearchList(List.of(), 1);

    private static final int MAX_DOTS = 15;

    static SearchList ofSystem() {
        try {
            return parse(
                    Files.readAllLines(Path.of("/etc/resolv.conf"), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return NONE; // A machine needn't have that file.
        }
    }

    static SearchList parse(List<String> lines) {
        List<String> domains = List.of();
        int dots = NONE.dots;
        for (String line : lines) {
            List<String> words = List.of(line.strip().split("\\s+"));
            if (words.getFirst().equals("search") || words.getFirst().equals("domain")) {
                domains = words.stream().skip(1).filter(domain -> !domain.equals(".")).toList();
            } else if (words.getFirst().equals("options")) {
                for (String option : words) {
                    if (option.matches("ndots:\\d{1,9}")) {
                        dots =
                                Math.min(
                                        MAX_DOTS,
                                        Integer.parseInt(option.substring("ndots:".length())));
                    }
                }
            }
        }
        return new SearchList(domains, dots);
    }

    /** The names to ask for, in order. */
    List<String> candidates(String name) {
        if (name.endsWith(".")) {
            return List.of(name);
        }
        List<String> names = new ArrayList<>();
        domains.forEach(domain -> names.add(name + "." + domain));
        names.add(name.chars().filter(c -> c == '.').count() >= dots ? 0 : names.size(), name);
        return names;
    }
}
