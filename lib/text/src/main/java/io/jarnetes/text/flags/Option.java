package io.jarnetes.text.flags;

import java.util.function.Consumer;

/** What the parser knows about a flag; see {@link ArgumentParser#declare}. */
record Option(String name, String type, Consumer<String> setter) {
    boolean isSwitch() {
        return type.equals("bool");
    }
}
