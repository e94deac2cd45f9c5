package io.jarnetes.tests.kubernetes.repair;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One entry of {@code damage.txt}, whose head explains the fields. */
record Damage(String name, Map<String, String> fields, List<String> commands) {

    static final String NOTHING = "nothing";

    private static final String DATA = "tests/kubernetes/src/test/testdata/";

    static List<Damage> all() throws IOException {
        List<Damage> all = new ArrayList<>();
        String text = Files.readString(Checkout.path(DATA + "damage.txt"));
        for (String line : text.replaceAll("\\R +", " ").lines().toList()) {
            if (line.startsWith("== ")) {
                all.add(new Damage(line.substring(3), new HashMap<>(), new ArrayList<>()));
            } else if (line.startsWith("$ ")) {
                all.getLast().commands().add(line.substring(2));
            } else if (line.matches(
                    "(up|before|finds|restarted|loses|says|then|decide|repair|check|rescued): .*")) {
                String[] parts = line.split(": ", 2);
                all.getLast().fields().put(parts[0], parts[1]);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw new IllegalArgumentException("damage.txt has the unknown line " + line);
            }
        }
        return all;
    }

    static Damage named(String name) throws IOException {
        return all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("damage.txt lacks " + name));
    }

    String field(String key) {
        return fields.getOrDefault(key, "");
    }

    List<String> flags() {
        return field("up").isEmpty() ? List.of() : List.of(field("up").split(" ", -1));
    }

    String finding(boolean restarted) {
        return field(restarted && fields.containsKey("restarted") ? "restarted" : "finds");
    }
}
