package io.jarnetes.cluster.components;

import io.jarnetes.cluster.directory.Policy;
import java.util.function.Consumer;

/**
 * The parts of a running control plane that commands and the console act on.
 *
 * @param restore takes the name of a folder with restored data, and returns when the control plane
 *     is ready on that data
 */
public record Controls(
        Policy policy,
        EtcdMembers members,
        Components components,
        Switches switches,
        Consumer<String> restore) {}
