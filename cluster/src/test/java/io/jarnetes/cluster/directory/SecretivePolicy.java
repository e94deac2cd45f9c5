package io.jarnetes.cluster.directory;

import java.util.Optional;

/** The policy of a tool that has broken a cluster on purpose. */
public record SecretivePolicy() implements Policy {

    public static final String HINT = "ask for a hint";

    @Override
    public boolean explains() {
        return false;
    }

    @Override
    public String cure(String cure) {
        return HINT;
    }

    @Override
    public Optional<String> refusesMend() {
        return Optional.of(HINT);
    }
}
