package io.jarnetes.tests.support.labs;

import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ports that the labs publish on the host, by the variables of their compose files. Free ports
 * replace those in the texts, which may be taken on this machine.
 */
public record WorkshopPorts(Map<String, String> realByTyped) {

    private static final Pattern TYPED = Pattern.compile("(?<=127\\.0\\.0\\.1:)[0-9]+\\b");

    /** The variables that publish each port of the texts. */
    static final Map<String, List<String>> VARIABLES =
            new TreeMap<>(
                    Map.of(
                            "2379", List.of("ETCD_0_PORT", "ETCD_1_PORT"),
                            "2380", List.of("ETCD_2_PORT"),
                            "2381", List.of("ETCD_3_PORT"),
                            "2382", List.of("ETCD_4_PORT"),
                            "2383", List.of("ETCD_5_PORT"),
                            "6443", List.of("APISERVER_PORT"),
                            "6444", List.of("APISERVER_1_PORT")));

    public static WorkshopPorts take() throws IOException {
        List<Integer> free = TestPorts.take(VARIABLES.size());
        Map<String, String> real = new LinkedHashMap<>();
        VARIABLES.keySet().forEach(port -> real.put(port, String.valueOf(free.get(real.size()))));
        return new WorkshopPorts(real);
    }

    public Map<String, String> variables() {
        Map<String, String> env = new TreeMap<>();
        realByTyped.forEach((typed, port) ->
                VARIABLES
                        .getOrDefault(typed, List.of())
                        .forEach(variable -> env.put(variable, port)));
        return env;
    }

    /** Replaces the text's ports in a command with the real ones. */
    public String real(String command) {
        return TYPED.matcher(command)
                .replaceAll(port ->
                        Matcher.quoteReplacement(
                                realByTyped.getOrDefault(port.group(), port.group())));
    }

    /** Replaces the real ports in an output with those of the text. */
    String asTyped(String output) {
        String text = output;
        for (Map.Entry<String, String> port : realByTyped.entrySet()) {
            text = text.replaceAll("\\b" + port.getValue() + "\\b", port.getKey());
        }
        return text;
    }
}
