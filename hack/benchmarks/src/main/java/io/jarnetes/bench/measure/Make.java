package io.jarnetes.bench.measure;

import java.util.List;

/**
 * An etcd program, ours or upstream's, that accepts etcd's flags.
 *
 * @param name as tables call it
 * @param command the words before the flags
 */
public record Make(String name, List<String> command) {
    public Make {
        command = List.copyOf(command);
    }
}
